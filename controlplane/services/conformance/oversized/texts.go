package oversized

import (
	"fmt"
	"strconv"
	"strings"
)

// A Text is a kind of content for a string member. Make returns about size bytes.
type Text struct {
	Name string
	Make func(size int) string
}

// repeated returns a text that repeats a part between a beginning and an end. A # in the part becomes a counter.
func repeated(name, begin, part, end string) Text {
	pieces := strings.Split(part, "#")
	return Text{name, func(size int) string {
		var b strings.Builder
		b.WriteString(begin)
		for n := 0; b.Len()+len(part)+len(end)+5 < size; n++ {
			b.WriteString(pieces[0])
			for _, piece := range pieces[1:] {
				b.WriteString(strconv.Itoa(n))
				b.WriteString(piece)
			}
		}
		return b.String() + end
	}}
}

// nested returns a text that opens and closes something as often as it can.
func nested(name, begin, open, inner, closing, end string) Text {
	return Text{name, func(size int) string {
		n := max(size-len(begin+inner+end), 0) / len(open+closing)
		return begin + strings.Repeat(open, n) + inner + strings.Repeat(closing, n) + end
	}}
}

const (
	statement = `{"Version":"2012-10-17","Statement":{"Effect":"Deny","Action":"*","Resource":"*",`
	steps     = `{"schemaVersion":"2.2","mainSteps":[{"name":"s","action":"aws:runShellScript","inputs":{"runCommand":["true"]}}],`
	wideRange = `[B-\x{1e942}]`
)

// Texts are the contents that are hardest for each of Mica's parsers. Every string member may get any of them.
var Texts = []Text{
	repeated("letters", "", "a", ""),
	repeated("lines", "", "a\n", ""),
	repeated("words", "", "a# ", ""),
	repeated("commas", "", "a,", "a"),
	repeated("dots", "", "a.", "a"),
	repeated("slashes", "/", "a/", "a"),
	repeated("wildcards", "", "*a?", ""),
	repeated("escapes", "", "<&\"", ""),
	repeated("quoted strings", "", `"a" `, ""),
	repeated("placeholders", "", "{{a}}<a>${a}", ""),

	repeated("JSON numbers", `{"a":[`, "0,", "0]}"),
	repeated("JSON objects", `{"a":[`, `{"":{"":0}},`, "0]}"),
	repeated("JSON keys", `{`, `"#":[0],`, `"a":[0]}`),
	repeated("JSON repeated keys", `{`, `"a":[0],`, `"a":[0]}`),
	nested("JSON depth", `{"a":`, "[", "", "]", "}"),
	nested("JSON deep objects", "", `{"a":`, "[0]", "}", ""),
	{"JSON long key", func(size int) string {
		return repeated("", `{"`+strings.Repeat("k", size/2)+`":{`, `"#":[0],`, `"a":[0]}}`).Make(size)
	}},

	repeated("YAML repeated keys", "", "a: 1\n", ""),
	repeated("YAML keys", "", "k#: 1\n", ""),
	repeated("YAML items", "a: [", "1,", "1]"),
	nested("YAML depth", "a: ", "[", "", "]", ""),
	{"YAML aliases", func(int) string {
		text := "a0: &a0 [x, x, x, x, x, x, x, x, x]\n"
		for n := 1; n < 10; n++ {
			text += fmt.Sprintf("a%d: &a%[1]d [%s*a%d]\n", n, strings.Repeat(fmt.Sprintf("*a%d, ", n-1), 8), n-1)
		}
		return text
	}},
	repeated("XML elements", "<a>", "<b/>", "</a>"),
	repeated("certificates", "", "-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----\n", ""),

	repeated("regexp ranges", "(?i)", wideRange, ""),
	repeated("regexp classes", "", `\pL`, ""),
	repeated("regexp counts", "", `\pL{999}`, ""),
	repeated("log terms", "", "%.{999}% ", ""),
	repeated("log comparisons", "{", `$.a=%.{999}%||`, "$.a=1}"),
	nested("parentheses", "", "(", "m1", ")", ""),
	nested("functions", "", "ABS(", "m1", ")", ""),
	repeated("sums", "", "m1+", "m1"),
	repeated("alarm rules", "", "NOT ", "TRUE"),
	repeated("alarm names", "", "ALARM(a#) OR ", "TRUE"),
	repeated("cron lists", "cron(", "0-59,", "0 * * * ? *)"),

	repeated("policy variables", statement+`"Condition":{"StringLike":{"aws:UserAgent":"*?`, "${aws:UserAgent}", `*"}}}}`),
	repeated("policy values", statement+`"Condition":{"NumericEquals":{"aws:EpochTime":[`, "1,", `1]}}}}`),
	repeated("policy actions", `{"Statement":{"Effect":"Deny","Resource":"*","Action":[`, `"a:*#",`, `"a:b"]}}`),
	repeated("policy statements", `{"Statement":[`, `{"Effect":"Deny","Action":"*","Resource":"*"},`, `{"Effect":"Deny","Action":"*","Resource":"*"}]}`),
	repeated("policy principals", statement+`"Principal":{"AWS":[`, `"111111111111",`, `"111111111111"]}}}`),
	repeated("event wildcards", `{"source":[`, `{"wildcard":"*a*b*"},`, `"a"]}`),
	repeated("event alternatives", `{"$or":[`, `{"a":[1]},`, `{"a":[1]}]}`),
	repeated("dashboard widgets", `{"widgets":[`, `{"type":"text","properties":{"markdown":""}},`, `{}]}`),
	repeated("document patterns", steps+`"parameters":{`,
		`"p#":{"type":"String","allowedPattern":"(?i)`+strings.Repeat(strings.ReplaceAll(wideRange, `\`, `\\`), 70)+`"},`, `"p":{"type":"String"}}}`),
	repeated("document classes", steps+`"parameters":{`,
		`"p#":{"type":"String","allowedPattern":"`+strings.Repeat(`\\pL`, 100)+`"},`, `"p":{"type":"String"}}}`),
	repeated("document values", steps+`"parameters":{"p":{"type":"StringList","default":[`, "1,", "1]}}}"),
}
