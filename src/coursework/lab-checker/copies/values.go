package main

import (
	"bytes"
	"encoding/gob"
	"math"
	"strings"
	"time"
)

type command struct {
	Key  string
	text string
}
type put struct{ Key string }
type get struct{ Key string }
type tagged struct {
	Key  string
	Text string `json:"-"`
}
type terse struct{ Text string }
type shadow struct {
	put
	Key string
}
type node struct {
	text string
	next *node
}
type sent struct {
	List []int
	Map  map[int]int
	At   time.Time
	Put  *put
	done chan bool
}
type ballot struct {
	Round int
	peer  int
}

func (terse) MarshalJSON() ([]byte, error) { return []byte(`"terse"`), nil }

func ring(text string) *node {
	first := &node{}
	first.next = &node{text, first}
	return first
}

func received(value sent) (result sent) {
	var buffer bytes.Buffer
	gob.NewEncoder(&buffer).Encode(value)
	gob.NewDecoder(&buffer).Decode(&result)
	return
}

func pair(name string, a, b interface{}) {
	Trace(0, "cluster", Fields{"cluster": name, "peers": 2})
	Trace(0, "decide", Fields{"cluster": name, "seq": 0, "value": a})
	Trace(1, "decide", Fields{"cluster": name, "seq": 0, "value": b})
}

func main() {
	long := strings.Repeat("x", 500)
	pair("differ: lowercase field", command{"k", "fig"}, command{"k", ""})
	pair("differ: deep", map[string][]*command{"a": {{"k", "a"}}}, map[string][]*command{"a": {{"k", "b"}}})
	pair("differ: long", command{long, "a"}, command{long, "b"})
	pair("differ: type", put{"k"}, get{"k"})
	pair("differ: inner type", []interface{}{put{"k"}}, []interface{}{get{"k"}})
	pair("differ: tag", tagged{"k", "a"}, tagged{"k", "b"})
	pair("differ: marshaler", terse{"a"}, terse{"b"})
	pair("differ: shadowed field", shadow{put{"a"}, "k"}, shadow{put{"b"}, "k"})
	pair("differ: invalid text", []string{"\xfe"}, []string{"\xff"})
	pair("differ: keys", map[command]float64{{"k", "a"}: math.NaN()}, map[command]float64{{"k", "b"}: math.NaN()})
	pair("differ: cycle", ring("a"), ring("b"))
	pair("same: cycle", ring("a"), ring("a"))
	pair("same: pointer", &put{"k"}, put{"k"})
	value := sent{[]int{}, map[int]int{}, time.Now(), &put{"k"}, make(chan bool)}
	pair("same: after RPC", value, received(value))

	type vote struct {
		N ballot  `json:"ballot"`
		V command `json:"value"`
	}
	Trace(0, "promise", Fields{"cluster": "vote", "ballot": ballot{1, 2}, "vote": vote{}})
	Trace(0, "accepted", Fields{"cluster": "vote", "ballot": ballot{1, 2}, "value": command{"k", "a"}})
	Trace(0, "promise", Fields{"cluster": "vote", "ballot": ballot{2, 1}, "vote": vote{ballot{1, 2}, command{"k", "a"}}})
}
