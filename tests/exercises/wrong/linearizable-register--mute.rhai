// Bug: it never answers.

fn start() {}
fn on_request(r) {}
