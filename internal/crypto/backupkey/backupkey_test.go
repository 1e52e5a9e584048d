package backupkey

import (
	"errors"
	"strings"
	"testing"
	"time"
)

func TestAKeyIsReadAsPeopleCopyIt(t *testing.T) {
	key := New()
	text := key.Text()
	for _, typed := range []string{text, strings.ToLower(text), "\ufeff  " + text + "\r\n", text[:26] + "-\n" + text[26:], strings.NewReplacer("O", "0", "I", "1", "B", "8").Replace(text)} {
		if got, err := Parse(typed); err != nil || got != key {
			t.Errorf("%q: %v", typed, err)
		}
	}
	for _, typed := range []string{"", text[:40], text + "AAAAAAAA"} {
		if _, err := Parse(typed); err == nil {
			t.Errorf("%q was accepted", typed)
		}
	}
}

func TestAStateOpensOnlyWithItsKeyAndName(t *testing.T) {
	key := New()
	sealed, err := key.SealState("a", []byte("rows"))
	if got, e := key.OpenState("a", sealed); err != nil || e != nil || string(got) != "rows" {
		t.Fatalf("%q, %v, %v", got, err, e)
	}
	_, otherName := key.OpenState("b", sealed)
	_, otherKey := New().OpenState("a", sealed)
	_, short := key.OpenState("a", sealed[:5])
	for _, err := range []error{otherName, otherKey, short} {
		if !errors.Is(err, ErrSealed) {
			t.Errorf("got %v", err)
		}
	}
}

func TestStateNames(t *testing.T) {
	key, at := New(), time.Date(2026, 3, 1, 12, 0, 0, 5e6, time.UTC)
	for _, want := range []StateName{
		{key.NameState(at, ""), at, key.Mark(), ""},
		{key.NameState(at, "backup-1"), at, key.Mark(), "backup-1"},
		{"20260301T120000Z", at.Truncate(time.Second), "", ""},
	} {
		if got, ok := ParseStateName(want.Name); !ok || got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
	if _, ok := ParseStateName(".DS_Store"); ok {
		t.Error("a foreign file counts as a state")
	}
}
