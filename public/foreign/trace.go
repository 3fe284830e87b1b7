// Logs what a Paxos peer does, one JSON object per line, for Paxoscope to check and draw.
// Copy this file next to your own and change the package name to yours. Add a field `trace TracePeer`
// to your peer, and set it in Make:
//
//	px.trace = JoinTrace(peers, me)
//
// Then log each event while you hold the handler's lock, so that a peer's lines are in order:
//
//	Trace(px.trace, "promise", Fields{"seq": args.Seq, "ballot": args.N,
//		"vote": Fields{"ballot": acceptedN, "value": acceptedValue}}) // "vote": nil if it has accepted nothing
//
// Kinds: prepare, promise, accept and accepted (with "value"), reject, decide (only "seq" and "value": the value that you
// stored, as your application will read it), and forget (only "seq": you deleted that instance).
// Log start (only "seq" and "value") at the top of Start, to check that only a proposed value is decided.
// In Multi-Paxos, log p1b (with a list of "votes", each with its "slot") and p2b (with "slot") in place of promise and accepted.
// Log in every branch that says yes, and when a peer calls itself. Then declare after JoinTrace that nothing is missing:
//
//	Trace(px.trace, "cluster", Fields{"complete": true})
//
// Add "from" and "to" where you know them.
// Each run overwrites paxos.jsonl. Set PAXOS_TRACE to use another file; each process needs its own.
package paxos

// The aliases keep these names free for your own package, which may have a constant `debug`.
import (
	stdsha256 "crypto/sha256"
	stdencoding "encoding"
	stdjson "encoding/json"
	stdfmt "fmt"
	stdos "os"
	stdreflect "reflect"
	stdregexp "regexp"
	stddebug "runtime/debug"
	stdsort "sort"
	stdstrconv "strconv"
	stdstrings "strings"
	stdsync "sync"
	stdtime "time"
	stdutf8 "unicode/utf8"
	stdunsafe "unsafe"
)

// Fields are the contents of a line besides its time, cluster, peer and kind.
type Fields map[string]interface{}

// TracePeer identifies one peer of one cluster.
type TracePeer struct {
	cluster string
	me      int
}

var traced struct {
	stdsync.Mutex
	file *stdos.File
	// For each cluster name, the test that last used it and the number of tests that have.
	tests map[string]string
	uses  map[string]int
}

var (
	tracedSocket = stdregexp.MustCompile(`^.*/([^/]+)-(\d+)$`)
	tracedTest   = stdregexp.MustCompile(`(?s)^(goroutine \d+).*\.(Test\w*)\(`)
)

// JoinTrace declares a peer, and that all peers are acceptors. Its cluster id keeps the lines of different tests apart.
func JoinTrace(peers []string, me int) TracePeer {
	name := stdstrings.Join(peers, ",")
	// The lab's partition tests give each peer a different list, but its own socket is always NAME-NUMBER.
	if match := tracedSocket.FindStringSubmatch(peers[me]); match != nil {
		number, _ := stdstrconv.Atoi(match[2])
		name = stdfmt.Sprintf("%s-%d", match[1], number-me)
	}
	caller := tracedTest.FindStringSubmatch(string(stddebug.Stack()))
	fields := Fields{"peers": len(peers), "acceptors": len(peers)}
	traced.Lock()
	if traced.tests == nil {
		traced.tests, traced.uses = map[string]string{}, map[string]int{}
	}
	if caller != nil {
		fields["test"] = caller[2]
		if traced.tests[name] != caller[1] {
			traced.tests[name] = caller[1]
			traced.uses[name]++
		}
	}
	if uses := traced.uses[name]; uses > 1 {
		name = stdfmt.Sprintf("%s#%d", name, uses)
	}
	traced.Unlock()
	peer := TracePeer{name, me}
	Trace(peer, "cluster", fields)
	return peer
}

// Trace writes one line. The peer is the result of JoinTrace, or just a number or name.
func Trace(peer interface{}, kind string, fields Fields) {
	line := Fields{"peer": peer, "kind": kind}
	if joined, ok := peer.(TracePeer); ok {
		line["cluster"], line["peer"] = joined.cluster, joined.me
	}
	for key, value := range fields {
		line[key] = stdjson.RawMessage(tracedEncoder{path: map[tracedPointer]bool{}}.field(key, stdreflect.ValueOf(value)))
	}
	traced.Lock()
	defer traced.Unlock()
	if traced.file == nil {
		name := stdos.Getenv("PAXOS_TRACE")
		if name == "" {
			name = "paxos.jsonl"
		}
		file, err := stdos.Create(name)
		if err != nil {
			panic(err)
		}
		traced.file = file
	}
	line["time"] = stdtime.Now().UnixNano() / 1000
	text, err := stdjson.Marshal(line)
	if err != nil {
		panic(err)
	}
	if _, err := traced.file.Write(append(text, '\n')); err != nil {
		panic(err)
	}
}

// A tracedEncoder writes JSON in which different values stay different. json.Marshal would leave out
// lowercase fields, just as RPC does, and so hide that a peer received only part of a value.
type tracedEncoder struct {
	inValue bool
	path    map[tracedPointer]bool // the references being followed, to stop at a cycle
}

type tracedPointer struct {
	address uintptr
	kind    stdreflect.Type
	length  int
}

// field shortens a long value to a prefix and a hash.
func (t tracedEncoder) field(name string, v stdreflect.Value) string {
	if t.inValue || !stdstrings.EqualFold(name, "value") {
		return t.encode(v, false)
	}
	t.inValue = true
	encoded := t.encode(v, true)
	if len(encoded) <= 200 {
		return encoded
	}
	hash := stdsha256.Sum256([]byte(encoded))
	return tracedText(stdfmt.Sprintf("%.24s...#%x", stdstrings.TrimPrefix(encoded, `"`), hash[:8]))
}

// encode names a struct's type where it could be another one, as in {"Put":{"Key":"a"}}. Nil slices
// and maps are written as empty ones, because RPC turns one into the other.
func (t tracedEncoder) encode(v stdreflect.Value, mayVary bool) string {
	if !v.IsValid() || (v.Kind() == stdreflect.Ptr || v.Kind() == stdreflect.Interface) && v.IsNil() {
		return "null"
	}
	switch known := v.Interface().(type) {
	case stdtime.Time:
		return tracedText(known.UTC().Format(stdtime.RFC3339Nano))
	case stdjson.Marshaler, stdencoding.TextMarshaler:
		if !t.inValue {
			if encoded, err := stdjson.Marshal(known); err == nil {
				return string(encoded)
			}
		}
	}
	if v.Kind() == stdreflect.Ptr || v.Kind() == stdreflect.Map || v.Kind() == stdreflect.Slice {
		pointer := tracedPointer{v.Pointer(), v.Type(), 0}
		if v.Kind() == stdreflect.Slice {
			pointer.length = v.Len()
		}
		if t.path[pointer] {
			return `"(cycle)"`
		}
		t.path[pointer] = true
		defer delete(t.path, pointer)
	}
	parts := []string{}
	switch v.Kind() {
	case stdreflect.Ptr, stdreflect.Interface:
		return t.encode(v.Elem(), mayVary || v.Kind() == stdreflect.Interface)
	case stdreflect.String:
		return tracedText(v.String())
	case stdreflect.Bool:
		return stdstrconv.FormatBool(v.Bool())
	case stdreflect.Int, stdreflect.Int8, stdreflect.Int16, stdreflect.Int32, stdreflect.Int64:
		return stdstrconv.FormatInt(v.Int(), 10)
	case stdreflect.Uint, stdreflect.Uint8, stdreflect.Uint16, stdreflect.Uint32, stdreflect.Uint64, stdreflect.Uintptr:
		return stdstrconv.FormatUint(v.Uint(), 10)
	case stdreflect.Float32, stdreflect.Float64:
		if encoded, err := stdjson.Marshal(v.Float()); err == nil {
			return string(encoded)
		}
		return tracedText(stdfmt.Sprint(v.Float()))
	case stdreflect.Complex64, stdreflect.Complex128:
		return tracedText(stdfmt.Sprint(v.Complex()))
	case stdreflect.Slice, stdreflect.Array:
		if v.Kind() == stdreflect.Slice && v.Type().Elem().Kind() == stdreflect.Uint8 {
			return tracedText(string(v.Bytes()))
		}
		for i := 0; i < v.Len(); i++ {
			parts = append(parts, t.encode(v.Index(i), false))
		}
		return "[" + stdstrings.Join(parts, ",") + "]"
	case stdreflect.Map:
		for _, key := range v.MapKeys() {
			name := key.String()
			if key.Kind() != stdreflect.String {
				name = t.encode(key, false)
			}
			parts = append(parts, tracedText(name)+":"+t.field(name, v.MapIndex(key)))
		}
		stdsort.Strings(parts)
		return "{" + stdstrings.Join(parts, ",") + "}"
	case stdreflect.Struct:
		if t.inValue && mayVary && v.Type().Name() != "" {
			return "{" + tracedText(v.Type().Name()) + ":" + t.structure(v) + "}"
		}
		return t.structure(v)
	}
	return "null" // channels and functions are not data
}

func (t tracedEncoder) structure(v stdreflect.Value) string {
	if v.Type().PkgPath() == "sync" {
		return "null" // nor are locks
	}
	// A lowercase field can be read only through its address.
	if !v.CanAddr() {
		copied := stdreflect.New(v.Type()).Elem()
		copied.Set(v)
		v = copied
	}
	parts := []string{}
	for i := 0; i < v.NumField(); i++ {
		field := v.Type().Field(i)
		name := stdstrings.Split(field.Tag.Get("json"), ",")[0]
		if t.inValue || name == "" || name == "-" {
			name = field.Name
		}
		if name != "_" {
			content := stdreflect.NewAt(field.Type, stdunsafe.Pointer(v.Field(i).UnsafeAddr())).Elem()
			parts = append(parts, tracedText(name)+":"+t.field(name, content))
		}
	}
	return "{" + stdstrings.Join(parts, ",") + "}"
}

func tracedText(text string) string {
	if !stdutf8.ValidString(text) {
		text = stdstrconv.Quote(text)
	}
	encoded, _ := stdjson.Marshal(text)
	return string(encoded)
}
