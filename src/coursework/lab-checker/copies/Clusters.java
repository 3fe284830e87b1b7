class Clusters {
  static Trace.Peer previous;

  static void decide(String letter) {
    Trace.Peer peer = null;
    for (int me = 0; me < 3; me++) peer = Trace.join("servers", me, 3);
    String value = "x".repeat(1000000) + letter;
    Trace.line(peer, "decide", "seq", 0, "value", value);
    Trace.line(peer, "promise", "seq", 0, "ballot", 2, "vote", Trace.object("ballot", 1, "value", value));
    if (previous != null) Trace.line(previous, "crash");
    previous = peer;
  }

  static void testOne() { decide("a"); }
  static void testTwo() { decide("b"); }

  public static void main(String[] args) {
    testOne();
    testTwo();
  }
}
