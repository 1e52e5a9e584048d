package pattern

import (
	"strings"
	"testing"
)

const event = `{
  "source": "aws.ec2", "detail-type": "EC2 Instance State-change Notification", "resources": ["arn:a", "arn:b"],
  "detail": {"state": "running", "count": 5, "price": 3.0e2, "ok": true, "none": null, "ip": "10.0.0.9", "file": "a/b/report.PNG", "empty": "",
    "tags": [{"key": "team", "value": "a"}, {"key": "env", "value": "b"}]}}`

func TestMatch(t *testing.T) {
	for text, want := range map[string]bool{
		`{"source": ["aws.ec2"]}`: true,
		`{"source": ["aws.s3", "aws.ec2"], "detail": {"state": ["running"]}}`:          true,
		`{"source": ["aws.ec2"], "detail": {"state": ["stopped"]}}`:                    false,
		`{"resources": ["arn:b"]}`:                                                     true,
		`{"resources": ["arn:c"]}`:                                                     false,
		`{"detail": {"count": [5], "price": [300], "ok": [true]}}`:                     true,
		`{"detail": {"count": ["5"]}}`:                                                 false,
		`{"detail": {"none": [null]}}`:                                                 true,
		`{"detail": {"empty": [""]}}`:                                                  true,
		`{"detail": {"missing": [null]}}`:                                              false,
		`{"source": [{"prefix": "aws."}]}`:                                             true,
		`{"source": [{"prefix": {"equals-ignore-case": "AWS."}}]}`:                     true,
		`{"detail": {"file": [{"suffix": ".png"}]}}`:                                   false,
		`{"detail": {"file": [{"suffix": {"equals-ignore-case": ".png"}}]}}`:           true,
		`{"detail": {"state": [{"equals-ignore-case": "RUNNING"}]}}`:                   true,
		`{"detail": {"state": [{"anything-but": "stopped"}]}}`:                         true,
		`{"detail": {"state": [{"anything-but": ["running", "stopped"]}]}}`:            false,
		`{"detail": {"state": [{"anything-but": {"prefix": "run"}}]}}`:                 false,
		`{"detail": {"state": [{"anything-but": {"suffix": ["x", "y"]}}]}}`:            true,
		`{"detail": {"missing": [{"anything-but": "x"}]}}`:                             false,
		`{"detail": {"count": [{"anything-but": [5, 6]}]}}`:                            false,
		`{"detail": {"count": [{"numeric": [">", 0, "<=", 5]}]}}`:                      true,
		`{"detail": {"count": [{"numeric": [">", 5]}]}}`:                               false,
		`{"detail": {"state": [{"numeric": [">", 5]}]}}`:                               false,
		`{"detail": {"state": [{"exists": true}], "gone": [{"exists": false}]}}`:       true,
		`{"detail": {"gone": [{"exists": true}]}}`:                                     false,
		`{"detail": {"state": [{"exists": false}]}}`:                                   false,
		`{"detail": {"ip": [{"cidr": "10.0.0.0/24"}]}}`:                                true,
		`{"detail": {"ip": [{"cidr": "10.0.1.0/24"}]}}`:                                false,
		`{"detail": {"file": [{"wildcard": "a/*/*.PNG"}]}}`:                            true,
		`{"detail": {"file": [{"wildcard": "a/*.png"}]}}`:                              false,
		`{"detail": {"file": [{"wildcard": "*report*"}]}}`:                             true,
		`{"detail": {"tags": {"key": ["env"], "value": ["b"]}}}`:                       true,
		`{"detail": {"tags": {"key": ["env"], "value": ["a"]}}}`:                       false,
		`{"$or": [{"source": ["aws.s3"]}, {"detail": {"count": [5]}}]}`:                true,
		`{"detail": {"$or": [{"count": [6]}, {"state": ["off"]}], "ok": [true]}}`:      false,
		`{"detail": {"$or": [{"count": [6]}, {"state": ["running"]}], "ok": [false]}}`: false,
	} {
		p, err := Compile(text)
		if err != nil {
			t.Errorf("%s: %v", text, err)
			continue
		}
		if got, err := p.Match([]byte(event)); got != want || err != nil {
			t.Errorf("%s: %v %v, want %v", text, got, err, want)
		}
	}
}

func TestMistakesAreNamed(t *testing.T) {
	for text, says := range map[string]string{
		`{"source": "aws.ec2"}`: "source must be", `{}`: "at least one", `[]`: "an object", `{"a": []}`: "empty array", `{"a": {}}`: "empty object", `{`: "invalid JSON", `{"a": [1]} x`: "more text follows",
		`{"detail": {"a": [{"prefix": 5}]}}`: "detail.a: prefix", `{"a": [{"like": "x"}]}`: `unknown filter "like"`, `{"a": [{"numeric": ["~", 5]}]}`: "numeric operator must be", `{"a": [{"numeric": [">"]}]}`: "one or two",
		`{"a": [{"cidr": "10"}]}`: "cidr", `{"a": [{"exists": 1}]}`: "exists", `{"a": [{"prefix": "a", "suffix": "b"}]}`: "exactly one key", `{"$or": [{"a": [1]}]}`: "at least two", `{"a": [{"wildcard": "**"}]}`: "consecutive *",
		strings.Repeat(`{"a":`, 50) + `[1]` + strings.Repeat("}", 50): "deeper",
	} {
		if _, err := Compile(text); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%.100s: %v, want %q", text, err, says)
		}
	}
}

// The worst pattern against the worst text ends soon.
func TestWildcardIsBounded(t *testing.T) {
	if wildcard(strings.Repeat("*a", 2000)+"b", strings.Repeat("a", 100_000)) {
		t.Error("it matches")
	}
	if !wildcard(`a\*b*`, "a*bc") || wildcard(`a\*b`, "axb") {
		t.Error("an escaped * is any character")
	}
}
