package main

type op struct{ key string }

func main() {
	Trace(0, "accepted", Fields{"ballot": 1, "value": op{"a"}})
	Trace(0, "promise", Fields{"ballot": 2, "vote": Fields{"ballot": 1, "value": op{"a"}}})
}
