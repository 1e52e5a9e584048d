package template

import (
	"encoding/base64"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/test/require"
)

const preamble = `
Parameters:
  Text: {Type: String}
  List: {Type: CommaDelimitedList}
  Password: {Type: String, NoEcho: true}
Mappings: {Sizes: {small: {Disk: 8, Zones: [a, b]}}}
Conditions:
  Both: !And [!Condition Small, !Not [!Equals [1, "2"]]]
  Small: !Equals [!Ref Text, small]
  Never: !Or [!Not [!Condition Small], !Equals [a, b]]
Resources:
  Other: {Type: T}
  Absent: {Type: T, Condition: Never}
  It:
    Type: T
    Properties:
      P: `

// preambleLines is the line of the property P.
const preambleLines = 17

// evaluate returns the properties of all resources by their names.
func evaluate(body string) (*Plan, value.Map, error) {
	t, err := Parse(body, Reading{})
	if err != nil {
		return nil, nil, err
	}
	arguments := map[string]Argument{"Text": {Value: "small"}, "List": {Value: "x, y.1"}, "Password": {Value: "hunter2:tiger", Secret: true}}
	if err := t.CheckArguments(arguments); err != nil {
		return nil, nil, err
	}
	budget := new(bounded.Budget)
	plan, err := t.Bind(arguments, value.Map{"AWS::Region": "north-1"}, budget)
	if err != nil {
		return nil, nil, err
	}

	e := plan.Evaluator(World{
		Resource:  func(r *Resource, attribute string) (any, error) { return r.Name + "/" + attribute, nil },
		Export:    func(name string) (any, error) { return "export " + name, nil },
		Parameter: func(name string) (any, error) { return "ssm " + name, nil },
		Zones:     func(string) (any, error) { return []any{"north-1a"}, nil },
	}, budget)
	all := value.Map{}
	for _, r := range plan.Resources {
		all[r.Name] = e.Part(r, "Properties")
	}
	e.CheckRules()
	e.Outputs()
	return plan, all, e.Err()
}

var expressions = [][2]string{
	{`[2012-10-17, 012345678901, 1.10, True, "1", no]`, `["2012-10-17","012345678901",1.10,true,"1",false]`},
	{`[&a {x: 1, y: 1}, {<<: *a, y: 2}]`, `[{"x":1,"y":1},{"x":1,"y":2}]`},
	{`[!Ref List, !Ref Other, !Ref "AWS::NoValue", {a: !Ref "AWS::NoValue"}]`, `[["x","y.1"],"Other/",{}]`},
	{`[!GetAtt Other.Outputs.A, !GetAtt [Other, !Ref Text]]`, `["Other/Outputs.A","Other/small"]`},
	{`!Sub "${AWS::Region} ${Other.Arn} ${!HOME} $x"`, `"north-1 Other/Arn ${HOME} $x"`},
	{`!Sub ["${Text}${b}", {Text: "${b}", b: !Ref Other}]`, `"${b}Other/"`},
	{`[!If [Both, 1, !Ref Absent], !If [Never, 1, 2]]`, `[1,2]`},
	{`!Join ["-", !Split [",", "a,,b"]]`, `"a--b"`},
	{`[!Select [1, !FindInMap [Sizes, !Ref Text, Zones]], !FindInMap [Sizes, big, Disk, {DefaultValue: 9}]]`, `["b",9]`},
	{`!Select ["0", !GetAZs ""]`, `"north-1a"`},
	{`!Cidr [10.0.0.0/23, 3, 7]`, `["10.0.0.0/25","10.0.0.128/25","10.0.1.0/25"]`},
	{`!Cidr ["2001:db8::/56", 2, 64]`, `["2001:db8::/64","2001:db8:0:1::/64"]`},
	{`{"Fn::ImportValue": !Sub "${Text}-vpc"}`, `"export small-vpc"`},
	{`[!Length [a, b], !ToJsonString {a: !Ref Text}]`, `[2,"{\"a\":\"small\"}"]`},
	{`[!Sub "{{resolve:ssm:/${Text}:2}}", !Base64 "{{resolve:ssm:a}}"]`, `["ssm /small:2","c3NtIGE="]`},
	{`{Condition: {Bool: {a: b}}}`, `{"Condition":{"Bool":{"a":"b"}}}`},
}

func TestFunctions(t *testing.T) {
	for _, c := range expressions {
		if _, all, err := evaluate(preamble + c[0]); err != nil || value.JSON(all.Get("It.P")) != c[1] {
			t.Errorf("%s:\n got %s, %v\nwant %s", c[0], value.JSON(all.Get("It.P")), err, c[1])
		}
	}
}

func wantError(t *testing.T, body string, parts ...string) {
	t.Helper()
	_, _, err := evaluate(body)
	for _, part := range parts {
		if !apierr.Is(err, "ValidationError") || !strings.Contains(err.Error(), part) {
			t.Errorf("%.150s:\n got %v\nwant %s", strings.TrimPrefix(body, preamble), err, part)
		}
	}
}

func TestMistakesHaveTheirLines(t *testing.T) {
	for expression, want := range map[string]string{
		`!Ref Nothing`:                         `"Nothing" is neither`,
		`!Ref Absent`:                          "its condition is false",
		`!Sub "${HOME}"`:                       "write ${!NAME}",
		`!Sub "${List}"`:                       "must be text",
		`!GetAtt Other`:                        "needs a resource and an attribute",
		`!If [Maybe, 1, 2]`:                    `"Maybe" is not defined`,
		`!Join [a]`:                            "needs 2 arguments",
		`!Select [1, !GetAZs ""]`:              "needs 2 availability zones, but the region has 1",
		`!Cidr [10.0.0.0/24, 3, 7]`:            "cannot divide",
		`!FindInMap [Sizes, !Ref Password, a]`: `no value for "****"`,
		`!Upper a`:                             "Fn::Upper is not a function",
		`!Transform {Name: Upper}`:             "Upper is a macro",
		`"{{resolve:vault:a}}"`:                `not to "vault"`,
		`{{ Name }}`:                           "in quotes",
	} {
		wantError(t, preamble+expression, fmt.Sprintf("line %d:", preambleLines), want)
	}

	wantError(t, "{\n\"Resources\": {\n\"A\": {\"Type\": \"T\"}\n\"B\": {}}}", "line 4:", "a comma is missing")
	wantError(t, "{\n\"Resources\": {\n\"A\": {\n\"properties\": {}}}}", "line 4:", "use Properties")
	wantError(t, "Globals: {}\nTransform: AWS::Serverless-2016-10-31", "line 2:", "SAM")
	wantError(t, "Resources: {A: {DependsOn: B}, B: {Properties: {P: !Ref A}}}", "Circular dependency between resources: [A, B]")
	wantError(t, "Conditions: {A: !Not [!Condition A]}\nResources: {A: {}}", "depends on itself")
	wantError(t, preamble+"1\nRules: {R: {Assertions: [{Assert: !EachMemberIn [!Ref List, [x]], AssertDescription: Only x}]}}", "rule R: Only x")
	wantError(t, "# nothing\n", "empty")
	wantError(t, "\xff\xfeR\x00", "UTF-16")
}

func TestFilesAsEditorsSaveThem(t *testing.T) {
	for _, body := range []string{
		"\ufeff{\r\n\t\"Resources\": {\"It\": {\"Properties\": {\"P\": \"\\/\\ud83d\\ude00\\n\"}}}\r\n}\r\n",
		"\ufeff---\r\nParameters:\r\nResources:\r\n  It:\r\n    Properties:\r\n      P: |\r\n        /😀\r\n",
	} {
		if _, all, err := evaluate(body); err != nil || all.Text("It.P") != "/😀\n" {
			t.Errorf("%q: %v, %v", body, all, err)
		}
	}
}

func TestSmallTemplatesCannotGrowWithoutLimit(t *testing.T) {
	sub, loop, aliases := "aaaaaaaa", "{}", "&a0 a"
	for i := range 12 {
		sub = fmt.Sprintf(`!Sub ["%s", {a: %s}]`, strings.Repeat("${a}", 10), sub)
		loop = fmt.Sprintf(`{"Fn::ForEach::L": [v%d, [0, 1, 2, 3, 4, 5, 6, 7], %s]}`, i, loop)
		aliases += fmt.Sprintf(", &a%d [%s]", i+1, strings.Repeat(fmt.Sprintf("*a%d, ", i), 8))
	}
	wantError(t, preamble+sub, "more than 32 MiB")
	wantError(t, preamble+loop+"\nTransform: "+LanguageExtensions, "more than 32 MiB")
	wantError(t, preamble+"["+aliases+"]", "values")
	wantError(t, preamble+"[&a "+strings.Repeat("a", 1<<16)+strings.Repeat(", *a", 100)+"]", "larger than 2 MiB")
	wantError(t, preamble+strings.Repeat("a", MaxBytes), "larger than 1 MiB")
}

func TestLoopsAndOrder(t *testing.T) {
	plan, all, err := evaluate(preamble + `!Ref Queuey1
  Fn::ForEach::Queues: [Name, !Ref List, {"Queue&{Name}": {DependsOn: [Absent], Properties: {P: !Sub "${Name}${Text}", Q: !Ref Name}}}]
Transform: ` + LanguageExtensions)
	require.NoError(t, err)
	order := value.JSON(value.Each(plan.Resources, func(r *Resource) any { return r.Name }))
	if order != `["Other","Queuey1","It","Queuex"]` || all.Text("Queuey1") != `{"P":"y.1small","Q":"y.1"}` {
		t.Errorf("got %s and %v", order, all)
	}
}

func TestConstraints(t *testing.T) {
	for _, c := range []struct{ declaration, good, bad, want string }{
		{"Type: Number", "1.5", "one", "must be a number"},
		{"Type: List<Number>, MaxValue: 3", "1, 3", "1,4", "not greater than 3"},
		{"Type: Number, MinValue: 3", "3", "2", "not less than 3"},
		{"Type: String, MaxLength: 2", "éé", "abc", "at most 2"},
		{"Type: String, MinLength: 1, ConstraintDescription: Say something", "a", "", "Say something"},
		{"Type: String, AllowedValues: [true, 1]", "true", "yes", "true, 1"},
		{"Type: String, AllowedPattern: a|b", "b", "ab", "must match"},
		{`Type: String, AllowedPattern: '^(?=.*\d)(?!admin).+$'`, "user1", "admin1", "must match"},
		{`Type: String, AllowedPattern: '(?=a)(a|aa|a?a)+b?'`, "aa", strings.Repeat("a", 200) + "c", "too long to match"},
	} {
		parsed, err := Parse("Resources: {A: {}}\nParameters: {P: {"+c.declaration+"}}", Reading{})
		require.NoError(t, err)
		good, bad := parsed.CheckArguments(map[string]Argument{"P": {Value: c.good}}), parsed.CheckArguments(map[string]Argument{"P": {Value: c.bad}})
		if good != nil || bad == nil || !strings.Contains(bad.Error(), c.want) {
			t.Errorf("%s: %v; %v", c.declaration, good, bad)
		}
	}
}

func TestSecretsAreMaskedInEveryForm(t *testing.T) {
	plan, all, err := evaluate(preamble + `[!Select [1, !Split [":", !Ref Password]], {"Fn::Base64": !Sub "a ${Password}"}]`)
	require.NoError(t, err)
	secrets := plan.Secrets()
	secrets.Add("a \"long\" secret that is cut off", "ab")
	for text, want := range map[string]string{
		all.Text("It.P"):                 `["****","****"]`,
		`"a \"long\" secret that..." is`: `"****..." is`,
		base64.StdEncoding.EncodeToString([]byte("i-1 hunter2:tiger!")): "aS0xIG****Ih",
		"vol-0ab1 (ab)": "vol-0ab1 (****)",
	} {
		if got := secrets.Mask(text); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// withData evaluates a property in which the parameters A and B, and the imports and attributes of those names, are data.
func withData(resourceType, expression, a, b string) (string, error) {
	t, err := Parse("Transform: "+LanguageExtensions+"\nParameters: {A: {Type: String}, B: {Type: String}}\n"+
		"Resources: {Other: {Type: T}, It: {Type: "+resourceType+", Properties: {P: "+expression+"}}}", Reading{})
	if err != nil {
		return "", err
	}
	plan, err := t.Bind(map[string]Argument{"A": {Value: a}, "B": {Value: b}}, value.Map{}, new(bounded.Budget))
	if err != nil {
		return "", err
	}

	data := func(name string) (any, error) { return map[string]string{"A": a, "B": b}[name], nil }
	e := plan.Evaluator(World{
		Resource: func(_ *Resource, attribute string) (any, error) { return data(attribute) }, Export: data, Parameter: data,
	}, new(bounded.Budget))
	got := e.Part(plan.ByName["It"], "Properties").Text("P")
	return got, e.Err()
}

func TestDataDoesNotFormAReference(t *testing.T) {
	const whole = "{{resolve:secretsmanager:db}}"
	joins := []string{
		`!Sub "${A}${B}"`,
		`!Sub ["${x}${y}", {x: !Ref A, y: !Ref B}]`,
		`!Sub "${Other.A}${Other.B}"`,
		`!Join ["", [!ImportValue A, !ImportValue B]]`,
		`!Join [!Ref A, ["", !Ref B]]`,
		`!Join ["", !Split ["|", !Sub "${A}|${B}"]]`,
		`!Select [0, [!Sub "${A}${B}"]]`,
		`"{{resolve:ssm:A}}{{resolve:ssm:B}}"`,
		`{"Fn::Base64": !Sub "${A}${B}"}`,
		`!ToJsonString {a: !Sub "${A}${B}"}`,
		`{"Fn::ForEach::L": [v, [!Sub "${A}${B}"], {k: "${v}"}]}`,
		`{"Fn::ForEach::L": [v, [!Sub "${A}${B}"], {k: !Ref v}]}`,
		`{"Fn::ForEach::L": [v, [!Sub "${A}${B}"], {"${v}": 1}]}`,
	}
	for _, expression := range joins {
		for cut := 1; cut < len(whole); cut++ {
			if got, err := withData("T", expression, whole[:cut], whole[cut:]); !strings.Contains(fmt.Sprint(err), "reference") {
				t.Errorf("%s with %q: got %s, %v", expression, whole[:cut], got, err)
			}
		}
	}

	for _, c := range []struct{ resourceType, expression, a string }{
		{"T", `!Sub "{{${A}}}"`, "resolve:secretsmanager:db"},
		{"T", `!Sub "{{${A}:ssm:B}}"`, "resolve"},
		{"T", `!Sub "{{resolve:secretsmanager:${A}:SecretString:user}}"`, "db}}"},
		{"T", `!GetAtt Other.A`, whole},
		{"T", `[!Ref A, "}}"]`, "{{resolve:secretsmanager:db::::"}, // a nested stack would get the items as one text
		{"AWS::SSM::Association", `!ImportValue A`, "{{ ssm:/private }}"},
	} {
		if got, err := withData(c.resourceType, c.expression, c.a, ""); !strings.Contains(fmt.Sprint(err), "forms the reference") {
			t.Errorf("%s with %q: got %s, %v", c.expression, c.a, got, err)
		}
	}
}

func TestDataFillsInNamesAndOtherwiseStaysText(t *testing.T) {
	for _, c := range []struct{ expression, a, want string }{
		{`!Sub "{{resolve:secretsmanager:${A}}}"`, "arn:a", "{{resolve:secretsmanager:arn:a}}"},
		{`!Join ["", ["{{resolve:secretsmanager:", !GetAtt Other.A, ":SecretString:k::}}"]]`, "db", "{{resolve:secretsmanager:db:SecretString:k::}}"},
		{`!Join [":", ["{{resolve", ssm-secure, !Sub "${A}}}"]]`, "db", "{{resolve:ssm-secure:db}}"},
		{`!Select [1, !Split ["|", !Sub "${A}|{{resolve:ssm-secure:${A}}}"]]`, "db", "{{resolve:ssm-secure:db}}"},
		{`!ToJsonString [!Sub "{{resolve:ssm-secure:${A}}}"]`, "db", `["{{resolve:ssm-secure:db}}"]`},
		{`{"Fn::ForEach::L": [v, [!Ref A], {k: "{{resolve:ssm-secure:${v}}}"}]}`, "db", `{"k":"{{resolve:ssm-secure:db}}"}`},
		{`!Sub "{{resolve:ssm:${A}}}"`, "B", "hidden"},
		{`!Sub "a ${A}"`, "{{resolve:ssm-secure:db}}", "a {{resolve:ssm-secure:db}}"},
		{`!ImportValue A`, "{{ssm:/private}} {{.Names}}", "{{ssm:/private}} {{.Names}}"},
		{`{"Fn::ForEach::L": [v, [!Ref A], {k: !Sub "${v}"}]}`, "${B}", `{"k":"${B}"}`},
		{`{"Fn::ForEach::L": [v, [!Ref A], {k: !Sub "${${v}}"}]}`, "B", `{"k":"hidden"}`},
	} {
		if got, err := withData("T", c.expression, c.a, "hidden"); err != nil || got != c.want {
			t.Errorf("%s with %q:\n got %s, %v\nwant %s", c.expression, c.a, got, err, c.want)
		}
	}

	if got, err := withData("T", `{"Fn::ForEach::L": [v, [!Ref A], {"${v}": B}]}`, "Ref", "hidden"); err == nil {
		t.Errorf("a parameter has become a function, which returned %s", got)
	}
}

func FuzzTemplate(f *testing.F) {
	for _, c := range expressions {
		f.Add(preamble + c[0])
	}
	f.Add(`{"Transform": "AWS::LanguageExtensions", "Resources": {"Fn::ForEach::A": ["a", ["b"], {"${a}": {}}]}, "Outputs": {"A": {"Value": 1}}}`)
	f.Fuzz(func(t *testing.T, body string) {
		if _, _, err := evaluate(body); err != nil && !apierr.Is(err, "ValidationError") {
			t.Errorf("the client would get an internal error: %v", err)
		}
	})
}

func TestTheNumberOfSecretsIsLimited(t *testing.T) {
	parsed, err := Parse("Resources: {A: {}}\nParameters: {P: {Type: CommaDelimitedList}}", Reading{})
	require.NoError(t, err)
	var items []string
	for i := range maxSecrets + 1 {
		items = append(items, strconv.Itoa(i))
	}
	_, err = parsed.Bind(map[string]Argument{"P": {Value: strings.Join(items, ","), Secret: true}}, value.Map{}, new(bounded.Budget))
	if !strings.Contains(fmt.Sprint(err), tooManySecrets) {
		t.Errorf("got %v", err)
	}
}
