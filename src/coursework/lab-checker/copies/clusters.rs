mod trace;

use trace::{join, line, object, Peer};

static PREVIOUS: std::sync::Mutex<Option<Peer>> = std::sync::Mutex::new(None);

fn decide(letter: &str) {
    let peer = (0..3).map(|me| join("a,b,c", &me, 3)).last().unwrap();
    let value = "x".repeat(1000000) + letter;
    line(&peer, "decide", &[("seq", &0), ("value", &value)]);
    line(&peer, "promise", &[("seq", &0), ("ballot", &2), ("vote", &object(&[("ballot", &1), ("value", &value)]))]);
    if let Some(previous) = PREVIOUS.lock().unwrap().replace(peer) {
        line(&previous, "crash", &[]);
    }
}

#[test]
fn test_one() { decide("a") }
#[test]
fn test_two() { decide("b") }
