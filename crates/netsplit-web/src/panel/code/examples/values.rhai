// Values: count greetings by sender.
fn start() {
    this.counts = #{};
    every(300, "greet");
}
fn on_greet() {
    send(any(others), "hello");
}
fn on_hello(from, m) {
    let key = from.to_string();
    let before = this.counts[key] ?? 0;
    this.counts[key] = before + 1;
    print(this.counts.keys());
}
