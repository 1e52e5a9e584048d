package cpuset

import "testing"

func TestParse(t *testing.T) {
	for list, want := range map[string]string{"": "", "3\n": "3", "0-3,8": "0-3,8", "8, 1,0,2-3,3": "0-3,8", "4-4,6-7": "4,6-7"} {
		if got, err := Parse(list); err != nil || got.String() != want {
			t.Errorf("Parse(%q) = %v, %v; want %s", list, got, err, want)
		}
	}
	for _, list := range []string{"a", "1,", "-1", "3-1", "1-", "1-2-3", "0-9000", "^1", "+1", "1 2"} {
		if got, err := Parse(list); err == nil {
			t.Errorf("Parse(%q) = %v, want an error", list, got)
		}
	}
}

func TestOperations(t *testing.T) {
	a, b := Of(3, 0, 1, 2), Of(2, 3, 5)
	for want, got := range map[string]Set{"0-3,5": a.Union(b), "0-1": a.Minus(b), "2-3": a.Intersect(b), "0-3": a} {
		if got.String() != want {
			t.Errorf("got %v, want %s", got, want)
		}
	}
	if !a.Overlaps(b) || a.Overlaps(Of(4)) {
		t.Error("Overlaps is wrong")
	}
}
