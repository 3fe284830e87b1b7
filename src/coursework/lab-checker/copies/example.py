from trace import trace

VALUES = ['say "hi" \\ \n\t\x01', "苹果 é 🍎 </b>", 9007199254740993]

trace("S1", "cluster", peers=3)
for seq, value in enumerate(VALUES):
    trace("S1", "start", seq=seq, value=value)
    trace("S2", "promise", from_="S2", to="S1", seq=seq, ballot="1.S1", vote=None)
    trace("S3", "promise", from_="S3", to="S1", seq=seq, ballot="2.S1", vote={"ballot": "1.S1", "value": value})
trace("S1", "crash")
