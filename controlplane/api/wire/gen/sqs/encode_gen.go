// Code generated from gen/models and gen/members/sqs.txt; DO NOT EDIT.

package sqs

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
	"github.com/micacloud/mica/controlplane/api/wire/xmlenc"
)

// AppendDocument implements document.Appender.
func (v *BatchResultErrorEntry) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
		if v.SenderFault != nil {
			w.Name("SenderFault")
			w.Bool(*v.SenderFault)
		}
		if v.Code != nil {
			w.Name("Code")
			w.String(*v.Code)
		}
		if v.Message != nil {
			w.Name("Message")
			w.String(*v.Message)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ChangeMessageVisibilityBatchResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Successful != nil {
			w.Name("Successful")
			w.List()
			for _, e := range v.Successful {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Failed != nil {
			w.Name("Failed")
			w.List()
			for _, e := range v.Failed {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ChangeMessageVisibilityBatchResultEntry) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateQueueResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.QueueUrl != nil {
			w.Name("QueueUrl")
			w.String(*v.QueueUrl)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteMessageBatchResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Successful != nil {
			w.Name("Successful")
			w.List()
			for _, e := range v.Successful {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Failed != nil {
			w.Name("Failed")
			w.List()
			for _, e := range v.Failed {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteMessageBatchResultEntry) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetQueueAttributesResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Attributes != nil {
			w.Name("Attributes")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Attributes)) {
				e := v.Attributes[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetQueueUrlResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.QueueUrl != nil {
			w.Name("QueueUrl")
			w.String(*v.QueueUrl)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListDeadLetterSourceQueuesResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.QueueUrls != nil {
			w.Name("queueUrls")
			w.List()
			for _, e := range v.QueueUrls {
				w.String(e)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListQueueTagsResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Tags != nil {
			w.Name("Tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListQueuesResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.QueueUrls != nil {
			w.Name("QueueUrls")
			w.List()
			for _, e := range v.QueueUrls {
				w.String(e)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Message) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MessageId != nil {
			w.Name("MessageId")
			w.String(*v.MessageId)
		}
		if v.ReceiptHandle != nil {
			w.Name("ReceiptHandle")
			w.String(*v.ReceiptHandle)
		}
		if v.MD5OfBody != nil {
			w.Name("MD5OfBody")
			w.String(*v.MD5OfBody)
		}
		if v.Body != nil {
			w.Name("Body")
			w.String(*v.Body)
		}
		if v.Attributes != nil {
			w.Name("Attributes")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Attributes)) {
				e := v.Attributes[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.MD5OfMessageAttributes != nil {
			w.Name("MD5OfMessageAttributes")
			w.String(*v.MD5OfMessageAttributes)
		}
		if v.MessageAttributes != nil {
			w.Name("MessageAttributes")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.MessageAttributes)) {
				e := v.MessageAttributes[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MessageAttributeValue) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.StringValue != nil {
			w.Name("StringValue")
			w.String(*v.StringValue)
		}
		if v.BinaryValue != nil {
			w.Name("BinaryValue")
			w.Blob(v.BinaryValue)
		}
		if v.StringListValues != nil {
			w.Name("StringListValues")
			w.List()
			for _, e := range v.StringListValues {
				w.String(e)
			}
			w.EndList()
		}
		if v.BinaryListValues != nil {
			w.Name("BinaryListValues")
			w.List()
			for _, e := range v.BinaryListValues {
				w.Blob(e)
			}
			w.EndList()
		}
		if v.DataType != nil {
			w.Name("DataType")
			w.String(*v.DataType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ReceiveMessageResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Messages != nil {
			w.Name("Messages")
			w.List()
			for _, e := range v.Messages {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SendMessageBatchResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Successful != nil {
			w.Name("Successful")
			w.List()
			for _, e := range v.Successful {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Failed != nil {
			w.Name("Failed")
			w.List()
			for _, e := range v.Failed {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SendMessageBatchResultEntry) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
		if v.MessageId != nil {
			w.Name("MessageId")
			w.String(*v.MessageId)
		}
		if v.MD5OfMessageBody != nil {
			w.Name("MD5OfMessageBody")
			w.String(*v.MD5OfMessageBody)
		}
		if v.MD5OfMessageAttributes != nil {
			w.Name("MD5OfMessageAttributes")
			w.String(*v.MD5OfMessageAttributes)
		}
		if v.MD5OfMessageSystemAttributes != nil {
			w.Name("MD5OfMessageSystemAttributes")
			w.String(*v.MD5OfMessageSystemAttributes)
		}
		if v.SequenceNumber != nil {
			w.Name("SequenceNumber")
			w.String(*v.SequenceNumber)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SendMessageResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MD5OfMessageBody != nil {
			w.Name("MD5OfMessageBody")
			w.String(*v.MD5OfMessageBody)
		}
		if v.MD5OfMessageAttributes != nil {
			w.Name("MD5OfMessageAttributes")
			w.String(*v.MD5OfMessageAttributes)
		}
		if v.MD5OfMessageSystemAttributes != nil {
			w.Name("MD5OfMessageSystemAttributes")
			w.String(*v.MD5OfMessageSystemAttributes)
		}
		if v.MessageId != nil {
			w.Name("MessageId")
			w.String(*v.MessageId)
		}
		if v.SequenceNumber != nil {
			w.Name("SequenceNumber")
			w.String(*v.SequenceNumber)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AddPermissionResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ChangeMessageVisibilityResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteMessageResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteQueueResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PurgeQueueResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RemovePermissionResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SetQueueAttributesResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TagQueueResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UntagQueueResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendXML implements xmlenc.Appender.
func (v *BatchResultErrorEntry) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	b = xmlenc.Bool(b, "<SenderFault>", v.SenderFault)
	b = xmlenc.String(b, "<Code>", v.Code)
	b = xmlenc.String(b, "<Message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ChangeMessageVisibilityBatchResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Successful != nil {
		for _, e := range v.Successful {
			b = append(b, "<ChangeMessageVisibilityBatchResultEntry>"...)
			b = e.AppendXML(b)
			b = append(b, "</ChangeMessageVisibilityBatchResultEntry>"...)
		}
	}
	if v.Failed != nil {
		for _, e := range v.Failed {
			b = append(b, "<BatchResultErrorEntry>"...)
			b = e.AppendXML(b)
			b = append(b, "</BatchResultErrorEntry>"...)
		}
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ChangeMessageVisibilityBatchResultEntry) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateQueueResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<QueueUrl>", v.QueueUrl)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteMessageBatchResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Successful != nil {
		for _, e := range v.Successful {
			b = append(b, "<DeleteMessageBatchResultEntry>"...)
			b = e.AppendXML(b)
			b = append(b, "</DeleteMessageBatchResultEntry>"...)
		}
	}
	if v.Failed != nil {
		for _, e := range v.Failed {
			b = append(b, "<BatchResultErrorEntry>"...)
			b = e.AppendXML(b)
			b = append(b, "</BatchResultErrorEntry>"...)
		}
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteMessageBatchResultEntry) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetQueueAttributesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Attributes != nil {
		for _, k := range slices.Sorted(maps.Keys(v.Attributes)) {
			e := v.Attributes[k]
			b = append(b, "<Attribute>"...)
			b = xmlenc.Text(b, "<Name>", k)
			b = xmlenc.Text(b, "<Value>", e)
			b = append(b, "</Attribute>"...)
		}
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetQueueUrlResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<QueueUrl>", v.QueueUrl)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListDeadLetterSourceQueuesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.QueueUrls != nil {
		for _, e := range v.QueueUrls {
			b = xmlenc.Text(b, "<QueueUrl>", e)
		}
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListQueueTagsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Tags != nil {
		for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
			e := v.Tags[k]
			b = append(b, "<Tag>"...)
			b = xmlenc.Text(b, "<Key>", k)
			b = xmlenc.Text(b, "<Value>", e)
			b = append(b, "</Tag>"...)
		}
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListQueuesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.QueueUrls != nil {
		for _, e := range v.QueueUrls {
			b = xmlenc.Text(b, "<QueueUrl>", e)
		}
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Message) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<MessageId>", v.MessageId)
	b = xmlenc.String(b, "<ReceiptHandle>", v.ReceiptHandle)
	b = xmlenc.String(b, "<MD5OfBody>", v.MD5OfBody)
	b = xmlenc.String(b, "<Body>", v.Body)
	if v.Attributes != nil {
		for _, k := range slices.Sorted(maps.Keys(v.Attributes)) {
			e := v.Attributes[k]
			b = append(b, "<Attribute>"...)
			b = xmlenc.Text(b, "<Name>", k)
			b = xmlenc.Text(b, "<Value>", e)
			b = append(b, "</Attribute>"...)
		}
	}
	b = xmlenc.String(b, "<MD5OfMessageAttributes>", v.MD5OfMessageAttributes)
	if v.MessageAttributes != nil {
		for _, k := range slices.Sorted(maps.Keys(v.MessageAttributes)) {
			e := v.MessageAttributes[k]
			b = append(b, "<MessageAttribute>"...)
			b = xmlenc.Text(b, "<Name>", k)
			b = append(b, "<Value>"...)
			b = e.AppendXML(b)
			b = append(b, "</Value>"...)
			b = append(b, "</MessageAttribute>"...)
		}
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MessageAttributeValue) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StringValue>", v.StringValue)
	b = xmlenc.Blob(b, "<BinaryValue>", v.BinaryValue)
	if v.StringListValues != nil {
		for _, e := range v.StringListValues {
			b = xmlenc.Text(b, "<StringListValue>", e)
		}
	}
	if v.BinaryListValues != nil {
		for _, e := range v.BinaryListValues {
			b = xmlenc.Blob(b, "<BinaryListValue>", e)
		}
	}
	b = xmlenc.String(b, "<DataType>", v.DataType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReceiveMessageResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Messages != nil {
		for _, e := range v.Messages {
			b = append(b, "<Message>"...)
			b = e.AppendXML(b)
			b = append(b, "</Message>"...)
		}
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SendMessageBatchResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Successful != nil {
		for _, e := range v.Successful {
			b = append(b, "<SendMessageBatchResultEntry>"...)
			b = e.AppendXML(b)
			b = append(b, "</SendMessageBatchResultEntry>"...)
		}
	}
	if v.Failed != nil {
		for _, e := range v.Failed {
			b = append(b, "<BatchResultErrorEntry>"...)
			b = e.AppendXML(b)
			b = append(b, "</BatchResultErrorEntry>"...)
		}
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SendMessageBatchResultEntry) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	b = xmlenc.String(b, "<MessageId>", v.MessageId)
	b = xmlenc.String(b, "<MD5OfMessageBody>", v.MD5OfMessageBody)
	b = xmlenc.String(b, "<MD5OfMessageAttributes>", v.MD5OfMessageAttributes)
	b = xmlenc.String(b, "<MD5OfMessageSystemAttributes>", v.MD5OfMessageSystemAttributes)
	b = xmlenc.String(b, "<SequenceNumber>", v.SequenceNumber)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SendMessageResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<MD5OfMessageBody>", v.MD5OfMessageBody)
	b = xmlenc.String(b, "<MD5OfMessageAttributes>", v.MD5OfMessageAttributes)
	b = xmlenc.String(b, "<MD5OfMessageSystemAttributes>", v.MD5OfMessageSystemAttributes)
	b = xmlenc.String(b, "<MessageId>", v.MessageId)
	b = xmlenc.String(b, "<SequenceNumber>", v.SequenceNumber)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AddPermissionResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ChangeMessageVisibilityResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteMessageResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteQueueResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PurgeQueueResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RemovePermissionResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SetQueueAttributesResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TagQueueResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UntagQueueResult) AppendXML(b []byte) []byte {
	return b
}
