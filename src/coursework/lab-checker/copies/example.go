package main

func main() {
	values := []interface{}{"say \"hi\" \\ \n\t\x01", "苹果 é 🍎 </b>", 9007199254740993}
	Trace("S1", "cluster", Fields{"peers": 3})
	for seq, value := range values {
		vote := Fields{"ballot": "1.S1", "value": value}
		Trace("S1", "start", Fields{"seq": seq, "value": value})
		Trace("S2", "promise", Fields{"from": "S2", "to": "S1", "seq": seq, "ballot": "1.S1", "vote": nil})
		Trace("S3", "promise", Fields{"from": "S3", "to": "S1", "seq": seq, "ballot": "2.S1", "vote": vote})
	}
	Trace("S1", "crash", nil)
}
