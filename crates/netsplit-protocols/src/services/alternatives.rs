//! Which of its part's calls a job needs: all, one of several, or the first that works.

use netsplit_map::{Choice, Kind};
use netsplit_sim::id::NodeId;
use netsplit_sim::random::{Draw, Purpose, Stream};

use super::config::Config;
use super::instance::Instance;
use super::jobs::Job;
use super::purpose;
use super::routing::applies;

impl Instance {
    /// Whether a job makes this call when its turn has come. Cache-aside lookups have a turn of their own.
    pub(super) fn needs(&self, job: &Job, call: u8, config: &Config) -> bool {
        self.may_make(job, call, config)
            && match self.settings(config).calls[usize::from(call)].choice {
                Choice::All => true,
                Choice::OneOf => self.chosen(job, config) == Some(call.into()),
                Choice::AnyOf => !job.is_covered,
            }
    }

    /// Whether another call has stood in for this failed one, or still can.
    pub(super) fn has_fallback(&self, job: &Job, failed: u8, config: &Config) -> bool {
        let mut later = (0..).zip(&self.settings(config).calls).skip(usize::from(failed) + 1);
        job.is_covered
            || later.any(|(at, call)| call.choice == Choice::AnyOf && self.may_make(job, at, config))
    }

    fn may_make(&self, job: &Job, call: u8, config: &Config) -> bool {
        let target = self.target(call, config).1;
        !(target.is_cache_aside() || job.is_hit && target.kind == Kind::Database)
            && applies(&self.settings(config).calls[usize::from(call)], target, &job.request.operation)
            && self.publishes(call, &job.request, config)
    }

    /// The choice belongs to the order, as its means of payment does. So a retry makes the same one, at any instance.
    fn chosen(&self, job: &Job, config: &Config) -> Option<usize> {
        let request = job.request;
        let identity = request.order().map_or(u64::from(request.trace), |order| order as u64);
        let stream = Stream::Node(NodeId::server(self.part));
        [request.route, None].into_iter().find_map(|route| {
            let allowed = config.routes.allowed(self.part.into(), request.operation.is_read(), route);
            let weights = (0..).zip(&self.settings(config).calls).map(|(at, call)| {
                let is_open = call.choice == Choice::OneOf
                    && allowed[usize::from(at)]
                    && applies(call, self.target(at, config).1, &request.operation);
                u64::from(is_open) * u64::from(call.share.unwrap_or(1))
            });
            Draw::keyed(0, stream, Purpose::Protocol(purpose::ROUTE), identity).weighted(weights)
        })
    }
}
