//! Logs what a Paxos peer does, one JSON object per line, for Paxoscope to check and draw.
//! Copy this file next to your own and add `mod trace;`. When you create a peer, name its cluster
//! with anything that all its peers share. Then log each event while you hold the handler's lock,
//! so that a peer's lines are in order:
//!
//! ```ignore
//! let peer = trace::join(&addresses.join(","), &me, addresses.len());
//! let vote = accepted.map(|(ballot, value)| trace::object(&[("ballot", &ballot), ("value", &value)]));
//! trace::line(&peer, "promise", &[("from", &me), ("to", &sender), ("seq", &seq), ("ballot", &ballot), ("vote", &vote)]);
//! ```
//!
//! Kinds: prepare, promise, accept and accepted (with "value"), reject, decide (only "seq" and "value": the value that you
//! stored, as your application will read it), and forget (only "seq": you deleted that instance).
//! In Multi-Paxos, log p1b (with a list of "votes", each with its "slot") and p2b (with "slot") in place of promise and accepted.
//! Joining declares every peer an acceptor. If only some are, follow it with a "cluster" line that lists the "acceptors".
//! Each run overwrites paxos.jsonl. Set PAXOS_TRACE to use another file; each process needs its own.

use std::collections::{hash_map::DefaultHasher, BTreeMap, BTreeSet, HashMap, HashSet};
use std::{fs::File, hash::Hasher, io::Write, sync::Mutex, time::SystemTime};

static FILE: Mutex<Option<File>> = Mutex::new(None);

/// One peer of one cluster.
#[derive(Clone)]
pub struct Peer {
    cluster: String,
    me: String,
}

/// Declares a peer. Its cluster id keeps the lines of different tests apart. Cargo runs tests in
/// parallel and names each one's thread, so call this for all peers from the test's own thread.
pub fn join(cluster: &str, me: &dyn Json, peers: usize) -> Peer {
    let thread = std::thread::current();
    let test = thread.name().filter(|name| *name != "main");
    let cluster = test.map_or(cluster.to_string(), |test| format!("{} in {}", cluster, test));
    let peer = Peer { cluster, me: me.json() };
    line(&peer, "cluster", &[("peers", &peers), ("acceptors", &peers), ("test", &test)]);
    peer
}

/// Writes one line. The peer is the result of `join`, or just a number or name.
pub fn line(peer: &dyn Json, kind: &str, fields: &[(&str, &dyn Json)]) {
    let mut file = FILE.lock().unwrap();
    let file = file.get_or_insert_with(|| {
        let name = std::env::var("PAXOS_TRACE").unwrap_or("paxos.jsonl".into());
        File::create(name).unwrap()
    });
    let time = SystemTime::UNIX_EPOCH.elapsed().unwrap().as_micros();
    let cluster = peer.cluster();
    let begin: [(&str, &dyn Json); 4] = [("time", &time), ("cluster", &cluster), ("peer", &peer), ("kind", &kind)];
    let line = object(&[&begin, fields].concat()).0 + "\n";
    file.write_all(line.as_bytes()).unwrap();
}

pub fn object(fields: &[(&str, &dyn Json)]) -> Object {
    let text = |name: &str, value: &dyn Json| if name == "value" { shorten(value.json()) } else { value.part() };
    let fields: Vec<_> = fields.iter().map(|(name, value)| name.json() + ":" + &text(name, *value)).collect();
    Object(format!("{{{}}}", fields.join(",")))
}

/// Shortens a long value to a prefix and a hash.
fn shorten(json: String) -> String {
    if json.len() <= 200 {
        return json;
    }
    let mut hasher = DefaultHasher::new();
    hasher.write(json.as_bytes());
    let prefix: String = json.trim_start_matches('"').chars().take(24).collect();
    format!("{}...#{:016x}", prefix, hasher.finish()).json()
}

/// The types that a line can hold. For your own, pass an `object` with all its fields.
/// `&format!("{other:?}")` also works if Debug is derived and prints no HashMap or HashSet, whose order varies.
pub trait Json {
    fn json(&self) -> String;
    /// As part of a value, where `Some(None)` differs from `None`.
    fn part(&self) -> String { self.json() }
    fn cluster(&self) -> Option<&str> { None }
}

impl Json for Peer {
    fn json(&self) -> String { self.me.clone() }
    fn cluster(&self) -> Option<&str> { Some(&self.cluster) }
}

pub struct Object(String);

macro_rules! json {
    ($($kind:ty)*, $self:ident => $text:expr) => {
        $(impl Json for $kind { fn json(&$self) -> String { $text } })*
    };
}
json!(Object, self => self.0.clone());
json!(bool u8 u16 u32 u64 u128 usize i8 i16 i32 i64 i128 isize, self => self.to_string());
json!(char f32 f64, self => self.to_string().json());
json!(String, self => self.as_str().json());
json!(str, self => format!("\"{}\"", self.chars().map(|c| match c {
    '"' | '\\' | '\0'..='\x1f' => format!("\\u{:04x}", c as u32),
    _ => c.to_string(),
}).collect::<String>()));

impl<T: Json + ?Sized> Json for &T {
    fn json(&self) -> String { (**self).json() }
    fn part(&self) -> String { (**self).part() }
    fn cluster(&self) -> Option<&str> { (**self).cluster() }
}
impl<T: Json> Json for Option<T> {
    fn json(&self) -> String { self.as_ref().map_or("null".into(), T::json) }
    fn part(&self) -> String {
        match self.as_ref().map(T::part) {
            Some(inner) if inner.trim_matches(|c| c == '[' || c == ']') == "null" => format!("[{}]", inner),
            inner => inner.unwrap_or("null".into()),
        }
    }
}
impl<T: Json> Json for Vec<T> {
    fn json(&self) -> String { format!("[{}]", self.iter().map(T::part).collect::<Vec<_>>().join(",")) }
}
impl<A: Json, B: Json> Json for (A, B) {
    fn json(&self) -> String { format!("[{},{}]", self.0.part(), self.1.part()) }
}
impl<A: Json, B: Json, C: Json> Json for (A, B, C) {
    fn json(&self) -> String { format!("[{},{},{}]", self.0.part(), self.1.part(), self.2.part()) }
}

/// Sorted, so that equal sets and maps are written alike.
macro_rules! sorted {
    ($($kind:ident<$($part:ident),*>)*) => {
        $(impl<$($part: Json),*> Json for $kind<$($part),*> {
            fn json(&self) -> String {
                let mut parts: Vec<_> = self.iter().map(|part| part.part()).collect();
                parts.sort();
                format!("[{}]", parts.join(","))
            }
        })*
    };
}
sorted!(HashSet<T> BTreeSet<T> HashMap<K, V> BTreeMap<K, V>);
