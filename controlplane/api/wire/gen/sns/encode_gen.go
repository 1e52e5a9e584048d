// Code generated from gen/models and gen/members/sns.txt; DO NOT EDIT.

package sns

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/xmlenc"
)

// AppendXML implements xmlenc.Appender.
func (v *ConfirmSubscriptionResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<SubscriptionArn>", v.SubscriptionArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateTopicResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<TopicArn>", v.TopicArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetSubscriptionAttributesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Attributes != nil {
		b = append(b, "<Attributes>"...)
		for _, k := range slices.Sorted(maps.Keys(v.Attributes)) {
			e := v.Attributes[k]
			b = append(b, "<entry>"...)
			b = xmlenc.Text(b, "<key>", k)
			b = xmlenc.Text(b, "<value>", e)
			b = append(b, "</entry>"...)
		}
		b = append(b, "</Attributes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetTopicAttributesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Attributes != nil {
		b = append(b, "<Attributes>"...)
		for _, k := range slices.Sorted(maps.Keys(v.Attributes)) {
			e := v.Attributes[k]
			b = append(b, "<entry>"...)
			b = xmlenc.Text(b, "<key>", k)
			b = xmlenc.Text(b, "<value>", e)
			b = append(b, "</entry>"...)
		}
		b = append(b, "</Attributes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListSubscriptionsByTopicResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Subscriptions != nil {
		b = append(b, "<Subscriptions>"...)
		for _, e := range v.Subscriptions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Subscriptions>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListSubscriptionsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Subscriptions != nil {
		b = append(b, "<Subscriptions>"...)
		for _, e := range v.Subscriptions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Subscriptions>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListTagsForResourceResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListTopicsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Topics != nil {
		b = append(b, "<Topics>"...)
		for _, e := range v.Topics {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Topics>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PublishResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<MessageId>", v.MessageId)
	b = xmlenc.String(b, "<SequenceNumber>", v.SequenceNumber)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SubscribeResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<SubscriptionArn>", v.SubscriptionArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Subscription) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<SubscriptionArn>", v.SubscriptionArn)
	b = xmlenc.String(b, "<Owner>", v.Owner)
	b = xmlenc.String(b, "<Protocol>", v.Protocol)
	b = xmlenc.String(b, "<Endpoint>", v.Endpoint)
	b = xmlenc.String(b, "<TopicArn>", v.TopicArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Tag) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Key>", v.Key)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TagResourceResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Topic) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<TopicArn>", v.TopicArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UntagResourceResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteTopicResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SetSubscriptionAttributesResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SetTopicAttributesResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UnsubscribeResult) AppendXML(b []byte) []byte {
	return b
}
