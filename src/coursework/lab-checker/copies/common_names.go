package main

// A lab may declare any of these beside trace.go.
const debug = false

var encoding, fmt, json, os, reflect, regexp, sha256, sort, strconv, strings, sync, time, unsafe, utf8, tracer int
