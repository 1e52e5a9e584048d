package config

import (
	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/config"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

var errNoChannel = apierr.New("NoAvailableDeliveryChannelException", "The account has no delivery channel in this region. Create one first.")

// channels returns the caller's channel, if it has one. It fails if a name is not that channel's.
func channels(c *action.Call, names ...string) ([]model.ConfigChannel, error) {
	channel := recorderOf(c, c.Owner()).Channel
	for _, name := range names {
		if name != channel.Name {
			return nil, apierr.New("NoSuchDeliveryChannelException", "The delivery channel '%s' does not exist.", apierr.Clip(name))
		}
	}
	return []model.ConfigChannel{channel}[:min(len(channel.Name), 1)], nil
}

func (s *service) putChannel(c *action.Call, in *api.PutDeliveryChannelRequest) (*api.PutDeliveryChannelResult, error) {
	given, r := in.DeliveryChannel, recorderOf(c, c.Owner())
	name, topic := ptr.Or(given.Name, defaultName), ptr.Val(given.SnsTopicARN)
	grant, err := delivery.ConfigHistory(r).Grant(s.env, c, ptr.Val(given.S3BucketName), r.Channel.Grant.Name)
	switch {
	case ptr.Val(given.S3KmsKeyArn) != "":
		return nil, apierr.New("InvalidS3KmsKeyArnException", "s3KmsKeyArn is not supported.")
	case r.Name == "":
		return nil, errNoRecorder
	case r.Channel.Name != "" && r.Channel.Name != name:
		return nil, apierr.New("MaxNumberOfDeliveryChannelsExceededException", "The account already has the channel %s in this region.", r.Channel.Name)
	case topic != "" && ptr.Val(store.Topics.Get(c, topic)).Owned != r.Owned:
		return nil, apierr.New("InvalidSNSTopicARNException", "The topic '%s' does not exist in this account and region.", apierr.Clip(topic))
	case err != nil:
		return nil, err
	case !grant.Is() || store.Buckets.Get(c, grant.Name) == nil:
		return nil, apierr.New("NoSuchBucketException", "The bucket '%s' does not exist.", apierr.Clip(ptr.Val(given.S3BucketName)))
	}

	r.Channel = model.ConfigChannel{Name: name, Prefix: ptr.Val(given.S3KeyPrefix), Topic: topic, Grant: grant, Delivered: r.Channel.Delivered}
	if err := delivery.ConfigHistory(r).Check(c.Context, s.env, c.Tx); err != nil {
		return nil, apierr.New("InsufficientDeliveryPolicyException", "Config cannot write to the bucket. %v", err)
	}
	return nil, revise(c.Tx, r)
}

func deleteChannel(c *action.Call, in *api.DeleteDeliveryChannelRequest) (*api.DeleteDeliveryChannelResult, error) {
	r := recorderOf(c, c.Owner())
	if _, err := channels(c, *in.DeliveryChannelName); err != nil {
		return nil, err
	}
	if r.Recording { // Terraform retries when it sees these words
		return nil, apierr.New("LastDeliveryChannelDeleteFailedException",
			"The channel cannot be deleted, because there is a running configuration recorder. Stop the recorder first.")
	}
	r.Channel = model.ConfigChannel{}
	return nil, revise(c.Tx, r)
}

func describeChannels(c *action.Call, in *api.DescribeDeliveryChannelsRequest) (*api.DescribeDeliveryChannelsResponse, error) {
	found, err := channels(c, in.DeliveryChannelNames...)
	return &api.DescribeDeliveryChannelsResponse{DeliveryChannels: kit.Map(found, func(x model.ConfigChannel) *api.DeliveryChannel {
		return &api.DeliveryChannel{Name: &x.Name, S3BucketName: &x.Grant.Name, S3KeyPrefix: ptr.NonZero(x.Prefix), SnsTopicARN: ptr.NonZero(x.Topic)}
	})}, err
}

func describeChannelStatus(c *action.Call, in *api.DescribeDeliveryChannelStatusRequest) (*api.DescribeDeliveryChannelStatusResponse, error) {
	found, err := channels(c, in.DeliveryChannelNames...)
	return &api.DescribeDeliveryChannelStatusResponse{DeliveryChannelsStatus: kit.Map(found, func(x model.ConfigChannel) *api.DeliveryChannelStatus {
		history := &api.ConfigExportDeliveryInfo{LastSuccessfulTime: ptr.NonZero(x.Delivered), LastErrorMessage: ptr.NonZero(x.Problem)}
		if x.Problem != "" {
			history.LastStatus = new("FAILURE")
		} else if !x.Delivered.IsZero() {
			history.LastStatus = new("SUCCESS")
		}
		return &api.DeliveryChannelStatus{
			Name: &x.Name, ConfigHistoryDeliveryInfo: history,
			ConfigSnapshotDeliveryInfo: &api.ConfigExportDeliveryInfo{}, ConfigStreamDeliveryInfo: &api.ConfigStreamDeliveryInfo{},
		}
	})}, err
}
