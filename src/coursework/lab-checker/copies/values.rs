mod trace;

use std::collections::HashMap;
use trace::{join, line, object, Json};

fn pair(name: &str, a: &dyn Json, b: &dyn Json) {
    line(&join(name, &0, 2), "decide", &[("seq", &0), ("value", a)]);
    line(&join(name, &1, 2), "decide", &[("seq", &0), ("value", b)]);
}

fn main() {
    let (unset, cleared): (Option<Option<u8>>, Option<Option<u8>>) = (None, Some(None));
    let long = "x".repeat(500);
    let map = |last: u8| (0..40).map(|key| (key, if key == 39 { last } else { 0 })).collect::<HashMap<u8, u8>>();
    pair("differ: nested option", &vec![unset], &vec![cleared]);
    pair("differ: field", &object(&[("text", &unset)]), &object(&[("text", &cleared)]));
    pair("differ: long", &(&long, 1.5, 'a'), &(&long, 1.5, 'b'));
    pair("differ: map", &map(1), &map(2));
    pair("same: map", &map(1), &map(1));
    pair("same: optional value", &cleared, &None::<u8>);

    let peer = join("vote", &0, 1);
    line(&peer, "promise", &[("ballot", &(1, 2)), ("vote", &object(&[("ballot", &(0, 0)), ("value", &"")]))]);
    line(&peer, "accepted", &[("ballot", &(1, 2)), ("value", &map(1))]);
    line(&peer, "promise", &[("ballot", &(2, 1)), ("vote", &Some(object(&[("ballot", &(1, 2)), ("value", &map(1))])))]);
}
