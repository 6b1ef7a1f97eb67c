package io.helenus.engine.udf.guard;

/// A character sequence that charges the budget for each access, so that a backtracking regular expression terminates.
/// It holds no reference to a budget, because the state of an aggregate may carry it to another thread.
final class SteppedText implements CharSequence {
    private static final int STEPS_PAID_TOGETHER = 256;

    private final String text;
    private int steps;

    SteppedText(String text) {
        this.text = text;
    }

    @Override
    public int length() {
        return text.length();
    }

    @Override
    public char charAt(int index) {
        if (++steps == STEPS_PAID_TOGETHER) {
            steps = 0;
            Budget.current().work(STEPS_PAID_TOGETHER);
        }
        return text.charAt(index);
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        Budget.current().allocate(Budget.BYTES_OF_OBJECT + 2L * (end - start));
        return text.substring(start, end);
    }

    @Override
    public String toString() {
        return text;
    }
}
