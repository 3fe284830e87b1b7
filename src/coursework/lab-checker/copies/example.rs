mod trace;

use trace::{line, object, Json, Object};

fn main() {
    let values: [&dyn Json; 3] = [&"say \"hi\" \\ \n\t\x01", &"苹果 é 🍎 </b>", &9007199254740993_i64];
    let none: Option<Object> = None;
    line(&"S1", "cluster", &[("peers", &3)]);
    for (seq, value) in values.iter().enumerate() {
        let vote = Some(object(&[("ballot", &"1.S1"), ("value", value)]));
        line(&"S1", "start", &[("seq", &seq), ("value", value)]);
        line(&"S2", "promise", &[("from", &"S2"), ("to", &"S1"), ("seq", &seq), ("ballot", &"1.S1"), ("vote", &none)]);
        line(&"S3", "promise", &[("from", &"S3"), ("to", &"S1"), ("seq", &seq), ("ballot", &"2.S1"), ("vote", &vote)]);
    }
    line(&"S1", "crash", &[]);
}
