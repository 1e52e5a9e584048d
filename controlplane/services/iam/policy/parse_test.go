package policy

import (
	"errors"
	"strings"
	"testing"
)

func TestMalformedDocuments(t *testing.T) {
	statement := func(s string) string { return "{\"Version\":\"2012-10-17\",\n\"Statement\":[{" + s + "}]}" }
	const ok = `"Effect":"Allow","Action":"ec2:*","Resource":"*"`
	for _, c := range []struct {
		kind           Kind
		document, want string
	}{
		{Identity, ``, "line 1, column 1: the document ends too early"},
		{Identity, `{"Statement":[`, "line 1, column 15: the document ends too early"},
		{Identity, "{\n  'a'}", "line 2, column 3: this is no JSON: "},
		{Identity, `[]`, "line 1, column 1: a policy must be an object, not a list"},
		{Identity, `{}`, `a policy needs the element "Statement"`},
		{Identity, statement(ok) + "x", "after top-level value"},
		{Identity, `{"Version":"2012-10-18","Statement":[]}`, "line 1, column 12 (Version): the version must be"},
		{Identity, `{"Statement":[]}`, "(Statement): a policy needs a statement"},
		{Identity, statement(ok + `,"Effect":"Deny"`), `(Statement[0]): "Effect" is here twice`},
		{Identity, statement(`"effect":"Allow"`), `a statement has no element "effect"; it is written "Effect"`},
		{Identity, statement(`"Efekt":"Allow"`), `a statement has no element "Efekt"; there are Sid, Effect,`},
		{Identity, statement(`"Effect":"allow","Action":"*","Resource":"*"`), `(Statement[0].Effect): the effect must be "Allow" or "Deny"`},
		{Identity, statement(`"Effect":"Allow","Resource":"*"`), `a statement needs the element "Action" or "NotAction"`},
		{Identity, statement(`"Effect":"Allow","Action":"*"`), `a statement needs the element "Resource" or "NotResource"`},
		{Identity, statement(`"Effect":"Allow","Action":[],"Resource":"*"`), `(Statement[0].Action): the list is empty`},
		{Identity, statement(`"Effect":"Allow","Action":["ec2:*",7],"Resource":"*"`), `(Statement[0].Action[1]): this must be text, not a number`},
		{Identity, statement(`"Effect":"Allow","Action":"StopInstances","Resource":"*"`), `"StopInstances" is no action`},
		{Identity, statement(`"Effect":"Allow","Action":"*:Stop","Resource":"*"`), `"*" is no service`},
		{Identity, statement(`"Effect":"Allow","Action":"*","NotAction":"ec2:*","Resource":"*"`), `"Action" or "NotAction", not both`},
		{Identity, statement(`"Effect":"Allow","Action":"*","Resource":"i-123"`), `"i-123" is no resource`},
		{Identity, statement(ok + `,"Principal":"*"`), `says nothing of principals`},
		{Identity, statement(ok + `,"Sid":"a b"`), `(Statement[0].Sid): a Sid has letters`},
		{Identity, statement(ok + `,"Sid":"a"},{"Sid":"a",` + ok), `(Statement[1].Sid): the Sid "a" is here twice`},
		{Identity, statement(ok + `,"Condition":{"StringEqual":{"a:b":"c"}}`), `there is no condition operator "StringEqual"`},
		{Identity, statement(ok + `,"Condition":{"NullIfExists":{"a:b":"true"}}`), `there is no condition operator "NullIfExists"`},
		{Identity, statement(ok + `,"Condition":{"StringEquals":{"SourceIp":"c"}}`), `"SourceIp" is no condition key`},
		{Identity, statement(ok + `,"Condition":{"IpAddress":{"aws:SourceIp":"10.0.0.0/33"}}`), `(Statement[0].Condition.IpAddress.aws:SourceIp): "10.0.0.0/33" is not an address`},
		{Identity, statement(ok + `,"Condition":{"DateLessThan":{"aws:CurrentTime":"tomorrow"}}`), `"tomorrow" is not a time`},
		{Identity, statement(ok + `,"Condition":{"StringEquals":{"a:b":{"c":"d"}}}`), `this must be text, a number, true or false, not an object`},
		{Resource, statement(ok), `a statement needs the element "Principal"`},
		{Resource, statement(ok + `,"Principal":{"AWS":"arn:aws:iam::111111111111:user/*"}`), `wildcards stand for no part of it`},
		{Resource, statement(ok + `,"NotPrincipal":{"AWS":"111111111111"}`), `"NotPrincipal" is for statements of a resource's policy that deny`},
		{Trust, statement(`"Effect":"Allow","Principal":{"Service":"ec2.amazonaws.com"},"Action":"ec2:*"`), `about actions of sts alone`},
		{Trust, statement(`"Effect":"Allow","Principal":{"Service":"ec2.amazonaws.com"},"Action":"sts:AssumeRole","Resource":"*"`), `has no element "Resource"`},
		{Identity, strings.Repeat("[", 1000) + strings.Repeat("]", 1000), "nested too deep"},
		{Identity, strings.Repeat(" ", MaxBytes+1), "longer than 131072 bytes"},
	} {
		_, err := Parse(c.kind, c.document)
		if _, ok := errors.AsType[*SyntaxError](err); !ok || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%.100s: %v, want %s", c.document, err, c.want)
		}
	}
}

// What people save is taken.
func TestDocumentsAsTheyAreSaved(t *testing.T) {
	for _, document := range []string{
		"\ufeff{\"Version\":\"2012-10-17\",\r\n\"Statement\":[{\"Sid\":\"\",\"Effect\":\"Allow\",\"Action\":\"*\",\"Resource\":\"*\"},{\"Sid\":\"\",\"Effect\":\"Allow\",\"Action\":\"*\",\"Resource\":\"*\"}]}\r\n\r\n",
		`{"Id":"x","Statement":{"Effect":"Allow","Action":["*"],"Resource":["*"],"Condition":{}}}`,
		"\n\t " + `{"Statement":{"Effect":"Allow","Action":"*","Resource":"*","Condition":{"Bool":{"aws:SecureTransport":true},"NumericEquals":{"s3:max-keys":10}}}}`,
	} {
		if _, err := Parse(Identity, document); err != nil {
			t.Errorf("%s: %v", document, err)
		}
	}
	if n := Size("\ufeff{ \"a\":\r\n\t\"ä b\" }"); n != 10 {
		t.Errorf("a document has %d characters, want 10", n)
	}
}

func FuzzParse(f *testing.F) {
	f.Add(`{"Version":"2012-10-17","Statement":[{"Sid":"a","Effect":"Allow","Action":["ec2:*"],"Resource":"arn:aws:ec2:*:*:instance/${aws:username, 'x'}","Condition":{"ForAnyValue:StringLikeIfExists":{"aws:TagKeys":["a*"]}}}]}`)
	f.Add(`{"Statement":{"Effect":"Deny","NotPrincipal":{"AWS":["111111111111"]},"NotAction":"*","NotResource":"*"}}`)
	f.Fuzz(func(t *testing.T, document string) {
		for _, kind := range []Kind{Identity, Resource, Trust} {
			p, err := Parse(kind, document)
			if err != nil {
				if _, ok := errors.AsType[*SyntaxError](err); !ok {
					t.Fatalf("%v is no SyntaxError", err)
				}
				continue
			}
			a := Attached{"p", p}
			Decide(&Request{Principal: amy, Action: "ec2:StopInstances", Resource: instance, Context: Context{}}, &Policies{Identity: []Attached{a}, Boundary: &a, Session: []Attached{a}, Resource: &a})
		}
	})
}
