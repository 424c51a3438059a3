// Bug: the own ticks are on disk, but the jumps that received stamps caused are not.

const ON_DISK = ["ticks"];

fn first_boot() {
    this.clock = 0;
    this.ticks = 0;
}

// The time is the number of own events plus what notes have added.
fn tick() {
    this.ticks += 1;
    this.clock = this.ticks + (this.lead ?? 0);
}

fn local_event() {
    this.tick();
}

fn send_event() {
    this.tick();
    this.clock
}

fn receive_event(stamp) {
    this.lead = max(this.lead ?? 0, stamp - this.ticks);
    this.tick();
}
