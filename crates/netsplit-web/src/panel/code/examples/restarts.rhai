// Restarts: crash a server to count them.
const ON_DISK = ["boots"];
fn first_boot() {
    this.boots = 0;
}
fn start() {
    this.boots += 1;
}
