// News: n1 repeats it until all know.
fn start() {
    this.knows = me == 1;
    if me == 1 { every(500, "repeat"); }
}
fn on_repeat() {
    send(others, "news");
}
fn on_news(from, m) {
    this.knows = true;
}
fn remember(nodes) {
    this.knew = this.knew ?? #{};
    for n in nodes.filter(|n| n.knows) {
        this.knew[n.id.to_string()] = true;
    }
}
// Crash and restart n2 to violate this.
fn never_forgotten(nodes) {
    for n in nodes.filter(|n| !n.knows) {
        if n.id.to_string() in this.knew {
            fail("{node} forgot.", n.id);
        }
    }
}
fn finally_all_know(nodes) {
    for n in nodes.filter(|n| !n.knows) {
        fail("{node} does not know.", n.id);
    }
}
