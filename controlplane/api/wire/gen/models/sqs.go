package models

import (
	"bytes"
	"encoding/json"
	"regexp"
	"strings"
)

// WithQuery is Read, except that the model of SQS also describes the Query protocol. AWS has removed that from the model, but
// still answers it, and older clients such as Debian 12's AWS CLI speak nothing else.
func WithQuery(service string) ([]byte, error) {
	text, err := Read(service)
	if err != nil || service != "sqs" {
		return text, err
	}

	// The model is edited as text, because decoding it into maps would lose the order of members.
	var compact bytes.Buffer
	if err := json.Compact(&compact, text); err != nil {
		return nil, err
	}
	model := strings.Replace(compact.String(), `"protocols":["json"]`,
		`"protocols":["json","query"],"xmlNamespace":"http://queue.amazonaws.com/doc/2012-11-05/"`, 1)

	model = collectionMember.ReplaceAllStringFunc(model, func(member string) string {
		m := collectionMember.FindStringSubmatch(member)
		return member + `,"locationName":"` + queryName(m[1], m[2]) + `"`
	})
	model = mapShape.ReplaceAllStringFunc(model, func(shape string) string {
		key := "Name"
		if strings.Contains(shape, "TagKey") {
			key = "Key"
		}
		return mapShape.ReplaceAllString(shape, `$1,"locationName":"`+key+`"$2,"locationName":"Value"`)
	})
	model = output.ReplaceAllString(model, `$0,"resultWrapper":"$1"`)
	for shape, code := range queryErrors {
		model = strings.Replace(model, `"`+shape+`":{"type"`, `"`+shape+`":{"error":{"code":"`+code+`"},"type"`, 1)
	}
	return []byte(model), nil
}

var (
	collectionMember = regexp.MustCompile(`"(\w+s|Successful|Failed)":\{"shape":"(\w+(?:List|Map))"`)
	output           = regexp.MustCompile(`"output":\{"shape":"(\w+)"`)
	mapShape         = regexp.MustCompile(`("key":\{"shape":"\w+")(\},"value":\{"shape":"\w+")`)
)

// queryName returns the name under which each item of a list or map is sent.
func queryName(member, shape string) string {
	if entry, ok := strings.CutSuffix(shape, "EntryList"); ok {
		return entry + "Entry"
	}
	if member == "Actions" {
		return "ActionName"
	}
	return strings.ToUpper(member[:1]) + member[1:len(member)-1]
}

// queryErrors are the codes of the errors that have another name in JSON.
var queryErrors = map[string]string{
	"BatchEntryIdsNotDistinct":     "AWS.SimpleQueueService.BatchEntryIdsNotDistinct",
	"BatchRequestTooLong":          "AWS.SimpleQueueService.BatchRequestTooLong",
	"EmptyBatchRequest":            "AWS.SimpleQueueService.EmptyBatchRequest",
	"InvalidBatchEntryId":          "AWS.SimpleQueueService.InvalidBatchEntryId",
	"MessageNotInflight":           "AWS.SimpleQueueService.MessageNotInflight",
	"QueueDoesNotExist":            "AWS.SimpleQueueService.NonExistentQueue",
	"QueueNameExists":              "QueueAlreadyExists",
	"TooManyEntriesInBatchRequest": "AWS.SimpleQueueService.TooManyEntriesInBatchRequest",
}
