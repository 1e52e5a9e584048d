package bounded

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
)

func TestMemoKeepsRecentResultsWithinItsBytes(t *testing.T) {
	memo := Memo[[]byte]{Bytes: 10_000}
	for n, step := range []struct {
		texts    string
		size     int
		computes bool
	}{
		{"a b", 4000, true},
		{"ab ", 4000, true},
		{"a b", 4000, false},
		{"c", 4000, true}, // displaces "ab ", which was used least recently
		{"a b", 4000, false},
		{"ab ", 4000, true},
		{"large", 6000, true},
		{"large", 6000, true},
		{"a b", 4000, false},
	} {
		computed := false
		_, _ = memo.Get(func() ([]byte, error) {
			computed = true
			return make([]byte, step.size), nil
		}, strings.Split(step.texts, " ")...)

		if computed != step.computes {
			t.Errorf("step %d, %q: computed is %t", n, step.texts, computed)
		}
	}

	memo.Forget("a", "b")
	if _, found := memo.Find("a", "b"); found {
		t.Error("a forgotten result is found")
	}
}

func TestMemoCountsErrorsAndTheTextsThatResultsPointInto(t *testing.T) {
	memo, long := Memo[string]{Bytes: 1000}, strings.Repeat("a", 1000)

	_, _ = memo.Get(func() (string, error) { return "", errors.New(long) }, "error")
	_, _ = memo.Get(func() (string, error) { return long[:1], nil }, long)

	if memo.results.bytes > 0 {
		t.Errorf("the memo keeps %d results", len(memo.results.byKey))
	}
}

func TestFootprintFindsAllThatAValueRefersTo(t *testing.T) {
	type tree struct {
		self    *tree
		members map[string]any
	}
	text := strings.Repeat("a", 10_000)
	root := &tree{members: map[string]any{text: []any{text, [1]*string{&text}, make([]int64, 0, 1250)}}}
	root.self = root

	if got := Footprint(root); got < 40_000 || got > 41_000 {
		t.Errorf("got %d bytes, want a little more than 40,000", got)
	}
}

// busyShare is a Reservation that only waiting can enlarge.
type busyShare struct {
	held    int
	renewed []int
}

func (s *busyShare) Grow(bytes int) bool { return bytes <= s.held }

func (s *busyShare) Renew(_ context.Context, bytes int) error {
	s.held, s.renewed = bytes, append(s.renewed, bytes)
	return nil
}

func TestStarvedWorkIsRepeatedWithMoreMemory(t *testing.T) {
	share := new(busyShare)
	var outcomes []error

	err := Expand(WithReservation(t.Context(), share), func(ctx context.Context) error {
		_ = BudgetOf(ctx).Spend(10) // the work swallows this error
		nested := Expand(ctx, func(ctx context.Context) error { return BudgetOf(ctx).Spend(90) })
		outcomes = append(outcomes, nested)
		return nil
	})

	if err != nil || !slices.Equal(outcomes, []error{ErrNoMemory, ErrNoMemory, nil}) || !slices.Equal(share.renewed, []int{40, 400}) {
		t.Errorf("got %v after the attempts %v, with the reservations %v", err, outcomes, share.renewed)
	}
}

func TestABudgetLimitsWhatIsHeldAtOnce(t *testing.T) {
	var b Budget
	first, second := b.Spend(MaxBudget), b.Spend(1)
	b.ReturnTo(0)
	third := b.Spend(MaxBudget)

	if first != nil || !errors.Is(second, ErrOverBudget) || third != nil {
		t.Errorf("got %v, %v and %v", first, second, third)
	}
}
