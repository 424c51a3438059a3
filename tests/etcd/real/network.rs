//! The network of one cluster.
//!
//! Where it may, a run takes place in namespaces of its own, which have no route out and end with it. Each member then
//! has a further network namespace, and the run's own one routes between them. Otherwise all use the loopback interface.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsStr;
use std::net::{Ipv4Addr, SocketAddr};
use std::process::Command;
use std::time::Duration;
use std::{env, io};

use anyhow::Result;
use netsplit_sim::id::{Link, NodeId, Topology, WallId};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep_until};

use super::output;

/// Tells a process that [`isolated`] has started it.
const MARK: &str = "NETSPLIT_IS_ISOLATED";
/// A folder in memory that only an isolated run sees. `ip netns` keeps its names there too.
pub(super) const PRIVATE: &str = "/run";

/// A command for a program in new namespaces.
pub(crate) fn isolated(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new("unshare");
    command
        .args(["--map-root-user", "--net", "--mount", "--pid", "--mount-proc", "--kill-child"])
        .env(MARK, "1");
    command.args(["sh", "-c", &format!("mount -t tmpfs none {PRIVATE} && exec \"$@\""), "sh"]).arg(program);
    command
}

pub(crate) fn can_isolate() -> bool {
    output(isolated("sh").args(["-c", "ip netns add n1 && ip link add n1 type veth peer name eth0 netns n1"]))
        .is_ok()
}

pub(super) struct Network {
    pub(super) is_isolated: bool,
    walls: BTreeMap<WallId, BTreeSet<Link>>,
}

impl Network {
    pub(super) fn new(topology: Topology) -> Result<Self> {
        let is_isolated = env::var_os(MARK).is_some() && std::process::id() == 1;
        if is_isolated {
            std::fs::write("/proc/sys/net/ipv4/ip_forward", "1")?;
            ip("link set lo up")?;
            topology.servers().try_for_each(connect)?;
        }
        Ok(Self { is_isolated, walls: BTreeMap::new() })
    }

    /// A command for a program on a member's host.
    pub(super) fn on_host(&self, id: NodeId, program: &OsStr) -> Command {
        if !self.is_isolated {
            return Command::new(program);
        }
        let mut command = Command::new("nsenter");
        command.arg(format!("--net={PRIVATE}/netns/{id}")).arg(program);
        command
    }

    /// An address for a member to listen at. On the loopback interface it has a free port instead of the usual one.
    pub(super) fn address(&self, id: NodeId, port: u16) -> io::Result<SocketAddr> {
        if self.is_isolated {
            return Ok((host(id), port).into());
        }
        std::net::TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?.local_addr()
    }

    /// An address that leads to a member's own, with this delay in each direction. Many kernels lack netem.
    pub(super) async fn delayed(
        &self,
        id: NodeId,
        target: SocketAddr,
        delay: Duration,
    ) -> io::Result<SocketAddr> {
        let listener =
            TcpListener::bind((if self.is_isolated { router(id) } else { Ipv4Addr::LOCALHOST }, 0)).await?;
        let address = listener.local_addr();
        tokio::spawn(async move {
            while let Ok((near, _)) = listener.accept().await {
                // If the member is down, its peer sees the connection close.
                let Ok(far) = TcpStream::connect(target).await else { continue };
                let ((from_near, to_near), (from_far, to_far)) = (near.into_split(), far.into_split());
                tokio::spawn(relay(from_near, to_far, delay));
                tokio::spawn(relay(from_far, to_near, delay));
            }
        });
        address
    }

    /// Drops the packets on these links silently.
    pub(super) fn set_wall(&mut self, id: WallId, cuts: &BTreeSet<Link>) -> Result<()> {
        let all =
            |walls: &BTreeMap<_, BTreeSet<Link>>| BTreeSet::from_iter(walls.values().flatten().copied());
        let before = all(&self.walls);
        self.walls.insert(id, cuts.clone());
        for link in all(&self.walls).symmetric_difference(&before) {
            anyhow::ensure!(self.is_isolated, "a wall needs network namespaces");
            let change = if before.contains(link) { "del" } else { "add" };
            ip(&format!("rule {change} from {} to {} blackhole", host(link.from), host(link.to)))?;
        }
        Ok(())
    }
}

fn host(id: NodeId) -> Ipv4Addr {
    Ipv4Addr::new(10, 0, id.index() as u8, 2)
}

fn router(id: NodeId) -> Ipv4Addr {
    Ipv4Addr::new(10, 0, id.index() as u8, 1)
}

fn ip(words: &str) -> Result<()> {
    output(Command::new("ip").args(words.split(' '))).map(drop)
}

fn connect(id: NodeId) -> Result<()> {
    let (host, router) = (host(id), router(id));
    ip(&format!("netns add {id}"))?;
    ip(&format!("link add {id} up type veth peer name eth0 netns {id}"))?;
    ip(&format!("address add {router}/24 dev {id}"))?;
    ip(&format!("-n {id} address add {host}/24 dev eth0"))?;
    ip(&format!("-n {id} link set lo up"))?;
    ip(&format!("-n {id} link set eth0 up"))?;
    ip(&format!("-n {id} route add default via {router}"))
}

/// Copies one direction of a connection until either end closes it.
async fn relay(mut from: OwnedReadHalf, mut to: OwnedWriteHalf, delay: Duration) -> io::Result<()> {
    let (send, mut receive) = mpsc::channel(1_024);
    tokio::spawn(async move {
        let mut buffer = vec![0; 1 << 16];
        while let Ok(count @ 1..) = from.read(&mut buffer).await
            && send.send((Instant::now() + delay, buffer[..count].to_vec())).await.is_ok()
        {}
    });
    to.as_ref().set_nodelay(true)?;
    while let Some((due, bytes)) = receive.recv().await {
        sleep_until(due).await;
        to.write_all(&bytes).await?;
    }
    Ok(())
}
