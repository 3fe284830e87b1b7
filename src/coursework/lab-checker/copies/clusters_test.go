package main

import (
	"fmt"
	"strings"
	"testing"
)

var previous interface{}

// As in the lab's partition tests, each peer reaches the others through sockets of its own.
func decide(letter string) {
	var peer TracePeer
	for me := 0; me < 3; me++ {
		sockets := []string{}
		for other := 0; other < 3; other++ {
			sockets = append(sockets, fmt.Sprintf("/var/tmp/824-0/px-tag-77-%d-%d", me, other))
		}
		sockets[me] = fmt.Sprintf("/var/tmp/824-0/px-77-tag-%d", me)
		peer = JoinTrace(sockets, me)
	}
	value := strings.Repeat("x", 1000000) + letter
	Trace(peer, "decide", Fields{"seq": 0, "value": value})
	Trace(peer, "promise", Fields{"seq": 0, "ballot": 2, "vote": Fields{"ballot": 1, "value": value}})
	if previous != nil {
		Trace(previous, "crash", nil)
	}
	previous = peer
}

func TestOne(t *testing.T) { decide("a") }
func TestTwo(t *testing.T) { decide("b") }
