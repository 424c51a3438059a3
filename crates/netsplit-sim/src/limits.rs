//! Limits on what a document may request of a run. Links are untrusted input, so everything has a limit.

/// Maximum virtual time of a run: two hours, in nanoseconds.
pub const UNTIL: u64 = 7_200_000_000_000;
/// Maximum length of one delay, gap or wait: an hour, in nanoseconds.
pub const DURATION: u64 = 3_600_000_000_000;
/// Exclusive upper bound of the integers that JavaScript numbers represent exactly.
pub const NUMBER: u64 = 1 << 53;
/// Parts per million.
pub const PPM: u64 = 1_000_000;
/// Maximum number of parts in a mixture, or of points in a measured delay.
pub const DELAY_PARTS: usize = 100;
/// Maximum number of replicas that an operation can require to respond.
pub const REPLICAS: u64 = 100;
/// Maximum Zipf exponent, in thousandths.
pub const EXPONENT: u64 = 10_000;
/// Maximum number of operations in one client's fixed workload.
pub const OPERATIONS: usize = 10_000;
/// Maximum number of operations in a generated workload.
pub const COUNT: u64 = 1_000_000;
/// Maximum number of keys in the store.
pub const KEYS: u64 = 1_000;
/// Maximum link bandwidth, in bytes per second: a terabyte.
pub const BANDWIDTH: u64 = 1_000_000_000_000;
/// Maximum length in characters of a string parameter, such as a protocol's source code.
pub const CODE: usize = 30_000;
/// Maximum length in characters of a name or an expected value.
pub const TEXT: usize = 400;
/// Maximum number of regions in a run.
pub const REGIONS: usize = 5;
/// Maximum length in characters of a region's name.
pub const REGION_NAME: usize = 24;
/// Maximum number of workers per server.
pub const WORKERS: u64 = 1_000;
/// Maximum number of messages queued at a server.
pub const QUEUE: u64 = 5_000;
/// Maximum number of retries per operation.
pub const RETRIES: u64 = 20;
/// Maximum rate of one client's load, in requests a second.
pub const RATE: u64 = 100_000;
/// Maximum number of users in a run, and so of their requests in flight. Further requests are shed.
pub const USERS: usize = 16_000;
/// Maximum number of messages that wait at a paused server in a run with a load.
pub const PAUSED_QUEUE: usize = 50_000;
/// The number of attempts after which the load stops, for a protocol whose state grows with each.
pub const LOGGED_REQUESTS: u32 = 250_000;
/// Maximum number of times that all fault rules together strike in a run.
pub const STRIKES: usize = 2_000;
/// Maximum estimated memory for the unfinished work of a service map. Keyframes hold copies of it.
pub const HELD_BYTES: usize = 200 << 20;
