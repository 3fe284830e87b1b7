class Example {
  public static void main(String[] args) {
    Object[] values = {"say \"hi\" \\ \n\t\u0001", "\u82f9\u679c \u00e9 \ud83c\udf4e </b>", 9007199254740993L};
    Trace.line("S1", "cluster", "peers", 3);
    for (int seq = 0; seq < values.length; seq++) {
      Object vote = Trace.object("ballot", "1.S1", "value", values[seq]);
      Trace.line("S1", "start", "seq", seq, "value", values[seq]);
      Trace.line("S2", "promise", "from", "S2", "to", "S1", "seq", seq, "ballot", "1.S1", "vote", null);
      Trace.line("S3", "promise", "from", "S3", "to", "S1", "seq", seq, "ballot", "2.S1", "vote", vote);
    }
    Trace.line("S1", "crash");
  }
}
