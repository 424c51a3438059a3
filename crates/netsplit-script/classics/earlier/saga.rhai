// A saga (Garcia-Molina and Salem 1987): n1 books a trip in steps that commit at once, the flight at n2, the hotel at n3 and the car at n4, and cancels the earlier ones in reverse order if one fails. Nobody has to wait, but others see what is cancelled later.

const FLIGHT = 2;
const CAR = 4;
const ON_DISK = ["trip", "next", "compensates", "booked"];

fn start() {
    this.role = switch me { 1 => "coordinator", 2 => "flight", 3 => "hotel", 4 => "car", _ => "visitor" };
    if me > CAR { this.seen = 0; every(250, "visit"); return; }
    if this.trip == () { this.trip = 0; this.booked = []; }
    if this.next != () { say("{node} was down in the middle of trip {n}, and goes on with it.", me, this.trip); }
    if me == 1 { after(400, "go_on"); }
}

fn on_go_on() {
    if this.next == () {
        this.trip += 1;
        this.next = FLIGHT;
        this.compensates = false;
    }
    if this.compensates { send(this.next, "cancel", #{ trip: this.trip }); }
    else { send(this.next, "book", #{ trip: this.trip }); }
    // Repeated until it is answered.
    after(200, "go_on");
}

// Whoever is asked again gives the same answer, and books nothing twice.
fn on_book(from, m) {
    // One in five has nothing free.
    if m.trip > this.trip && random(1, 5) > 1 { this.booked.push(m.trip); }
    this.trip = max(this.trip, m.trip);
    send(from, "outcome", #{ trip: m.trip, booked: this.booked.contains(m.trip) });
}

fn on_cancel(from, m) {
    this.booked.retain(|trip| trip != m.trip);
    send(from, "cancelled", m);
}

fn on_outcome(from, m) {
    if this.compensates || m.trip != this.trip || from != this.next { return; }
    if !m.booked { say("{node} has nothing free, so nothing may stay booked for trip {n}.", from, this.trip); }
    else if from == CAR { say("{node} has booked everything for trip {n}.", me, this.trip); }
    this.compensates = !m.booked;
    this.go_to(if m.booked { from + 1 } else { from - 1 });
}

fn on_cancelled(from, m) {
    if !this.compensates || m.trip != this.trip || from != this.next { return; }
    this.go_to(from - 1);
}

fn go_to(next) {
    this.next = if next >= FLIGHT && next <= CAR { next } else { () };
    if this.next == () { after(400, "go_on"); } else { this.on_go_on(); }
}

fn on_visit() { send(FLIGHT, "look"); }

fn on_look(from, m) {
    if this.booked.len() > 0 { send(from, "flight", #{ trip: this.booked[-1] }); }
}

fn on_flight(from, m) {
    if m.trip < this.seen { say("{node} has seen the flight of trip {n}, and now it is gone.", me, this.seen); }
    this.seen = m.trip;
}

// A trip stays booked in part.
fn eventually_all_or_nothing(nodes) {
    let booked = nodes.filter(|node| node.id >= FLIGHT && node.id <= CAR).map(|node| node.booked);
    booked.dedup();
    booked.len() < 2
}

// Somebody has seen a flight that is cancelled now.
fn never_seen_and_then_cancelled(nodes) {
    let flight = nodes.find(|node| node.id == FLIGHT);
    flight != () && nodes.some(|node| (node.seen ?? 0) > 0 && !flight.booked.contains(node.seen))
}
