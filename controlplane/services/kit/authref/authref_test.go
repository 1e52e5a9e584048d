package authref

import "testing"

func TestMatch(t *testing.T) {
	for _, c := range []struct {
		pattern, text string
		want          bool
	}{
		{"aws:TagKeys", "AWS:tagkeys", true},
		{"aws:TagKeys", "aws:TagKeys2", false},
		{"aws:RequestTag/*", "aws:RequestTag/a/b", true},
		{"arn:aws:ec2:*:*:instance/*", "arn:aws:ec2:r:1:instance/i-1", true},
		{"arn:aws:ec2:*:*:instance/*", "arn:aws:ec2:r:1:volume/vol-1", false},
		{"ab*ba", "aba", false},
		{"*", "", true},
	} {
		if Match(c.pattern, c.text) != c.want {
			t.Errorf("Match(%q, %q) is not %v", c.pattern, c.text, c.want)
		}
	}
}
