package sqs

import (
	"cmp"
	"crypto/md5"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sqs"
	"github.com/micacloud/mica/controlplane/monitor/queue"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxAttributes = 10 // of a message
	traceHeader   = "AWSTraceHeader"
)

var (
	attributeName = regexp.MustCompile(`^[\w-]+(\.[\w-]+)*$`)
	attributeType = regexp.MustCompile(`^(String|Number|Binary)(\..+)?$`)
	number        = regexp.MustCompile(`^[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?$`)
)

type sendEntry = sqs.SendMessageBatchRequestEntry

func sendMessage(c *action.Call, in *sqs.SendMessageRequest) (*sqs.SendMessageResult, error) {
	q, err := find(c, *in.QueueUrl)
	if err != nil {
		return nil, err
	}

	sent, err := send(c, q, &sendEntry{
		MessageBody: in.MessageBody, DelaySeconds: in.DelaySeconds,
		MessageAttributes: in.MessageAttributes, MessageSystemAttributes: in.MessageSystemAttributes,
	})
	if err != nil {
		return nil, err
	}
	return &sqs.SendMessageResult{
		MessageId: sent.MessageId, MD5OfMessageBody: sent.MD5OfMessageBody,
		MD5OfMessageAttributes: sent.MD5OfMessageAttributes, MD5OfMessageSystemAttributes: sent.MD5OfMessageSystemAttributes,
	}, nil
}

func sendBatch(c *action.Call, in *sqs.SendMessageBatchRequest) (_ *sqs.SendMessageBatchResult, err error) {
	size := 0
	for _, e := range in.Entries {
		m, _ := messageOf(e) // an invalid entry fails by itself
		size += m.Size()
	}
	if int64(size) > model.QueueMaxSize.Max {
		return nil, apierr.New(codePrefix+"BatchRequestTooLong", "The messages of a batch must not exceed %d bytes together.", model.QueueMaxSize.Max)
	}

	out := new(sqs.SendMessageBatchResult)
	out.Successful, out.Failed, err = runBatch(c, *in.QueueUrl, in.Entries, func(e *sendEntry) *string { return e.Id }, send)
	return out, err
}

func send(c *action.Call, q *model.Queue, in *sendEntry) (*sqs.SendMessageBatchResultEntry, error) {
	m, err := messageOf(in)
	delay, badDelay := inRange(q, model.QueueDelay, "DelaySeconds", in.DelaySeconds)
	if err := cmp.Or(err, badDelay); err != nil {
		return nil, err
	}
	if accounts.Refusal(c, q.Account) != nil { // the owner may be another account
		return nil, apierr.WithStatus(403, "AccessDenied", "The account that owns the queue is suspended.")
	}

	id, err := queue.Add(c.Tx, q, m, senderID(c), delay)
	switch {
	case errors.Is(err, queue.ErrTooLong):
		return nil, invalid("The message must not be longer than %d bytes, including its attributes.", q.Setting(model.QueueMaxSize))
	case errors.Is(err, queue.ErrFull):
		return nil, apierr.WithStatus(403, "OverLimit", "The message was not stored, because %s. Delete messages, or purge a queue.", err)
	case err != nil:
		return nil, err
	}

	out := &sqs.SendMessageBatchResultEntry{
		Id: in.Id, MessageId: &id, MD5OfMessageBody: digest([]byte(m.Body)), MD5OfMessageAttributes: attributesDigest(m.Attributes),
	}
	if m.Trace != "" {
		out.MD5OfMessageSystemAttributes = attributesDigest(map[string]queue.Attribute{traceHeader: {Type: "String", Value: []byte(m.Trace)}})
	}
	return out, nil
}

// senderID returns the caller's unique ID, as GetCallerIdentity does.
func senderID(c *action.Call) string {
	if s := c.Identity.Session; s != nil && s.Role != "" {
		return s.Role + ":" + s.Name
	}
	if user := store.IdentitiesByName.First(c, store.IAMName(c.Account, model.IAMUser, c.Identity.User)); user != nil && !c.Identity.IsRoot() {
		return user.ID
	}
	return c.Account
}

// messageOf checks the content of a request. Its errors quote no values, which may be secret.
func messageOf(in *sendEntry) (queue.Message, error) {
	m := queue.Message{Body: *in.MessageBody, Attributes: map[string]queue.Attribute{}}
	switch {
	case m.Body == "":
		return m, apierr.New("MissingParameter", "The request must contain the parameter MessageBody.")
	case !isText(m.Body):
		return m, apierr.New("InvalidMessageContents", "The message contains a control character or invalid UTF-8. Encode it, for example as base64.")
	case len(in.MessageAttributes) > maxAttributes:
		return m, invalid("A message can have at most %d attributes.", maxAttributes)
	}

	for _, name := range slices.Sorted(maps.Keys(in.MessageAttributes)) {
		a, err := attributeOf(name, ptr.Val(in.MessageAttributes[name]))
		if err != nil {
			return m, err
		}
		m.Attributes[name] = a
	}

	for name, given := range in.MessageSystemAttributes {
		a := ptr.Val(given)
		if m.Trace = ptr.Val(a.StringValue); name != traceHeader || ptr.Val(a.DataType) != "String" || len(m.Trace) > 1024 || !isText(m.Trace) {
			return m, invalid("The only system attribute is %s, a String of at most 1024 bytes.", traceHeader)
		}
	}
	return m, nil
}

func attributeOf(name string, in sqs.MessageAttributeValue) (queue.Attribute, error) {
	a := queue.Attribute{Type: ptr.Val(in.DataType), Value: []byte(ptr.Val(in.StringValue))}
	if a.IsBinary() {
		a.Value = in.BinaryValue
	}

	prefix, _, dotted := strings.Cut(strings.ToLower(name), ".")
	switch {
	case len(name) > 256 || !attributeName.MatchString(name) || (dotted && (prefix == "aws" || prefix == "amazon")):
		return a, invalid("The attribute name '%s' is invalid. Use up to 256 letters, digits, hyphens, underscores and single dots. "+
			"The prefixes AWS. and Amazon. are reserved.", apierr.Clip(name))
	case len(a.Type) > 256 || !attributeType.MatchString(a.Type) || !isText(a.Type):
		return a, invalid("The type of the attribute '%s' must be String, Number or Binary, optionally followed by a dot and a label.", name)
	case len(a.Value) == 0, !a.IsBinary() && !isText(string(a.Value)), strings.HasPrefix(a.Type, "Number") && !number.Match(a.Value):
		return a, invalid("The attribute '%s' must have a value of its type.", name)
	}
	return a, nil
}

// isText reports whether XML can carry a text, because clients of the Query protocol may receive it.
func isText(s string) bool {
	return utf8.ValidString(s) && !strings.ContainsFunc(s, func(r rune) bool {
		return (r < ' ' && r != '\t' && r != '\n' && r != '\r') || r == 0xFFFE || r == 0xFFFF
	})
}

// digest returns the checksum with which SDKs verify a message. It is not used for security.
func digest(b []byte) *string {
	sum := md5.Sum(b)
	return new(hex.EncodeToString(sum[:]))
}

// attributesDigest follows "Calculating the MD5 message digest for message attributes" in the SQS Developer Guide.
func attributesDigest(all map[string]queue.Attribute) *string {
	if len(all) == 0 {
		return nil
	}

	var b []byte
	sized := func(part []byte) { b = append(binary.BigEndian.AppendUint32(b, uint32(len(part))), part...) }
	for _, name := range slices.Sorted(maps.Keys(all)) {
		a := all[name]
		sized([]byte(name))
		sized([]byte(a.Type))
		if a.IsBinary() {
			b = append(b, 2)
		} else {
			b = append(b, 1)
		}
		sized(a.Value)
	}
	return digest(b)
}
