package oversized

import (
	"encoding/json"
	"regexp"
	"strings"
)

// documentMember matches the members whose text Mica parses as a document, a pattern or an expression.
var documentMember = regexp.MustCompile(`(?i)(policy|policydocument|policyinputlist|content|pattern|expression|rule|body|detail|` +
	`template|event|message|logeventmessages|input|data|certificate|chain|privatekey|list|token|regexvalues|regex|format|querystring|` +
	`material|parameters|schedule|value|values)$`)

// IsDocument reports whether a member may have a document.
func (m Member) IsDocument() bool {
	name := m.Name()
	return m.IsText() && documentMember.MatchString(name) && !strings.HasSuffix(strings.ToLower(name), "nexttoken") &&
		!strings.EqualFold(name, "ClientToken") && !strings.HasPrefix(m.Path[0], "Filter") && !strings.HasPrefix(m.Path[0], "Tag")
}

// bases add the members without which an action would refuse a request before it parses its documents. The model does not
// require them. $Name stands for Model.Values of that name.
var bases = map[string][]string{
	"CreateDocument":       {`{"Name":"new-document"}`, `{"Name":"new-document","DocumentFormat":"YAML"}`},
	"UpdateDocument":       {`{}`, `{"DocumentFormat":"YAML"}`},
	"PutParameter":         {`{"Name":"/new","Type":"String","Overwrite":true,"Tier":"Advanced"}`},
	"SendCommand":          {`{"DocumentName":"AWS-RunShellScript","Targets":[{"Key":"tag:a","Values":["b"]}],"Parameters":{"commands":["a"]}}`},
	"CreateRole":           {`{"RoleName":"new-role"}`},
	"CreatePolicy":         {`{"PolicyName":"new-policy"}`},
	"SetTopicAttributes":   {`{"AttributeName":"Policy"}`},
	"Publish":              {`{"TopicArn":"$TopicArn","MessageStructure":"json"}`},
	"PutRule":              {`{"Name":"new-rule"}`},
	"PutEvents":            {`{"Entries":[{"Source":"s","DetailType":"t","Detail":"{}"}]}`},
	"TestEventPattern":     {`{"EventPattern":"{\"a\":[1]}","Event":"{\"id\":\"1\",\"account\":\"111111111111\",\"source\":\"s\",\"time\":\"2026-01-01T00:00:00Z\",\"region\":\"r\",\"resources\":[],\"detail-type\":\"t\"}"}`},
	"TestMetricFilter":     {`{"filterPattern":"{$.a=1}"}`, `{"filterPattern":"[a, ..., b]"}`},
	"PutMetricFilter":      {`{"metricTransformations":[{"metricName":"m","metricNamespace":"n","metricValue":"1"}]}`},
	"SimulateCustomPolicy": {`{"ActionNames":["s3:GetObject"],"PolicyInputList":["{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"*\",\"Resource\":\"*\"}}"]}`},
	"GetMetricData":        {`{"StartTime":1799990000,"MetricDataQueries":[{"Id":"e","Expression":"1"}]}`},
	"PutMetricAlarm": {`{"AlarmName":"new-alarm","EvaluationPeriods":1,"Threshold":1,"ComparisonOperator":"GreaterThanThreshold",
		"Metrics":[{"Id":"e","Expression":"1"}]}`},
	"ChangeResourceRecordSets": {`{"ChangeBatch":{"Changes":[{"Action":"UPSERT","ResourceRecordSet":
		{"Name":"a.example.org","Type":"TXT","TTL":1,"ResourceRecords":[{"Value":"\"a\""}]}}]}}`},
}

// Bases returns an action's small requests, in which one member is then replaced.
func (m *Model) Bases(action string) (all []Members) {
	for _, text := range bases[action] {
		var more Members
		text = variable.ReplaceAllStringFunc(text, func(name string) string { return m.text(action, name[1:], new(shape), 0) })
		if err := json.Unmarshal([]byte(text), &more); err != nil {
			panic(err) // a mistake in the table
		}

		base, s := m.Smallest(action), m.Shapes[m.Operations[action].Input.Shape]
		for name, value := range more {
			if _, has := s.Members[name]; has { // services share the names of some actions
				base[name] = wholeNumbers(value)
			}
		}
		all = append(all, base)
	}
	if all == nil {
		return []Members{m.Smallest(action)}
	}
	return all
}

var variable = regexp.MustCompile(`\$[A-Z]\w+`)

func wholeNumbers(value any) any {
	switch v := value.(type) {
	case float64:
		return int(v)
	case []any:
		for i := range v {
			v[i] = wholeNumbers(v[i])
		}
	case Members:
		for name := range v {
			v[name] = wholeNumbers(v[name])
		}
	}
	return value
}
