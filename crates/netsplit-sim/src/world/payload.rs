//! A message of any protocol, as the kernel carries it.

use std::any::Any;
use std::rc::Rc;

use crate::encode::{Encode, Encoder};
use crate::footprint::{Footprint, RC_HEADER};
use crate::id::TamperName;
use crate::protocol::Message;

/// A message with its type erased. Clones share the content.
#[derive(Clone)]
pub(crate) struct Payload {
    pub(super) kind: u8,
    pub(super) wire_size: u32,
    content: Rc<dyn Content>,
}

trait Content: Any + Encode {
    fn bytes(&self) -> usize;
    fn tampered(&self, how: TamperName) -> Option<Payload>;
}

/// The allocation that holds a message. It is empty only while it waits to be reused.
#[derive(Clone)]
struct Envelope<M>(Option<M>);

impl Payload {
    /// The message, if it has this type.
    pub(super) fn get<M: Message>(&self) -> Option<&M> {
        let content: &dyn Any = &*self.content;
        content.downcast_ref::<Envelope<M>>()?.0.as_ref()
    }

    /// A changed copy; `None` if the message has nothing to tamper with.
    pub(super) fn tampered(&self, how: TamperName) -> Option<Self> {
        self.content.tampered(how)
    }
}

/// Converts between messages and payloads. It reuses the envelopes of delivered messages, so that sending does
/// not allocate in a steady run.
pub(super) struct Envelopes<M> {
    spare: Vec<Rc<Envelope<M>>>,
}

/// Limits the memory that stays allocated after a burst of messages.
const MOST_SPARE: usize = 1_024;

impl<M: Message> Envelopes<M> {
    pub(super) fn new() -> Self {
        Self { spare: Vec::new() }
    }

    #[inline(always)]
    pub(super) fn wrap(&mut self, message: M) -> Payload {
        let (kind, wire_size) = (message.kind(), message.wire_size());
        let mut envelope = self.spare.pop().unwrap_or_else(|| Rc::new(Envelope(None)));
        Rc::get_mut(&mut envelope).expect("a spare envelope is not shared").0 = Some(message);
        Payload { kind, wire_size, content: envelope }
    }

    /// Takes the message out, or copies it if a keyframe or a duplicate still needs it.
    #[inline(always)]
    pub(super) fn open(&mut self, payload: Payload) -> M {
        let content: Rc<dyn Any> = payload.content;
        let mut envelope = content.downcast::<Envelope<M>>().expect("a world has one type of message");
        let message = Rc::make_mut(&mut envelope).0.take().expect("only a spare envelope is empty");
        if self.spare.len() < MOST_SPARE {
            self.spare.push(envelope);
        }
        message
    }
}

impl<M: Message> Content for Envelope<M> {
    fn bytes(&self) -> usize {
        RC_HEADER + size_of::<Self>() + self.0.heap(None)
    }

    fn tampered(&self, how: TamperName) -> Option<Payload> {
        let mut message = self.0.clone()?;
        message.tamper(how).then(|| Envelopes::new().wrap(message))
    }
}

impl<M: Encode> Encode for Envelope<M> {
    fn encode(&self, out: &mut Encoder) {
        if let Some(message) = &self.0 {
            message.encode(out);
        }
    }
}

impl Encode for Payload {
    fn encode(&self, out: &mut Encoder) {
        self.content.encode(out);
    }
}

impl Footprint for Payload {
    fn heap(&self, _: Option<&Self>) -> usize {
        self.content.bytes()
    }
}
