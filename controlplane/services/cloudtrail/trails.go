package cloudtrail

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudtrail"
	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxTrails is the maximum number of trails of an account in a region.
const maxTrails = 5

var (
	nameForm   = regexp.MustCompile(`^[A-Za-z0-9](?:[._-]?[A-Za-z0-9]+)*$`)
	bucketForm = regexp.MustCompile(`^[a-z0-9](?:[.-]?[a-z0-9]+)*$`)
	prefixForm = lazy.Regexp(`^[A-Za-z0-9!_.*'()/-]{0,200}$`)
)

func trailID(c *action.Call, name string) string { return store.Key(c.Account, c.Region, name) }

// find returns a copy of the caller's trail, by its name or ARN.
func find(c *action.Call, reference string) (*model.Trail, error) {
	name := strings.TrimPrefix(reference, c.ARN("cloudtrail", "trail/"))
	if t := store.Trails.Get(c, trailID(c, name)); t != nil && !strings.Contains(name, "\x1f") {
		return new(*t), nil
	}
	return nil, apierr.New("TrailNotFoundException", "Unknown trail: %s for the user: %s", apierr.Clip(reference), c.Account)
}

// place sets the bucket and the prefix of a trail's objects.
func (a *API) place(c *action.Call, t *model.Trail, bucket, prefix *string) (err error) {
	if bucket == nil && prefix == nil {
		return nil
	}
	previous := t.Bucket
	if bucket != nil {
		if len(*bucket) < 3 || len(*bucket) > 63 || !bucketForm.MatchString(*bucket) {
			return apierr.New("InvalidS3BucketNameException",
				"Bucket name %s is not valid. It must consist of 3 to 63 lowercase letters, digits, dots and hyphens.", apierr.Clip(*bucket))
		}
		t.Bucket = *bucket
	}
	if prefix != nil {
		if !prefixForm.MatchString(*prefix) || slices.Contains(strings.Split(*prefix, "/"), "..") {
			return apierr.New("InvalidS3PrefixException", "The prefix %s is not valid.", apierr.Clip(*prefix))
		}
		t.Prefix = strings.Trim(*prefix, "/")
	}
	if t.Grant, err = delivery.Trail(t).Grant(a.env, c, t.Bucket, previous); err != nil {
		return err
	}
	if err = delivery.Trail(t).Check(c, a.env, c.Tx); err != nil {
		if e := apierr.From(err); bucketErrors[e.Code] != "" {
			return apierr.New(bucketErrors[e.Code], "%s", e.Message)
		}
	}
	return err
}

// bucketErrors maps S3's error codes to CloudTrail's.
var bucketErrors = map[string]string{
	"AccessDenied":    "InsufficientS3BucketPolicyException",
	"NoSuchBucket":    "S3BucketDoesNotExistException",
	"InvalidArgument": "InvalidS3PrefixException",
}

func (a *API) createTrail(c *action.Call, in *cloudtrail.CreateTrailRequest) (*cloudtrail.CreateTrailResponse, error) {
	if err := refuse(ptr.Val(in.SnsTopicName), ptr.Val(in.KmsKeyId), ptr.Val(in.EnableLogFileValidation), ptr.Val(in.IsOrganizationTrail)); err != nil {
		return nil, err
	}
	if len(*in.Name) < 3 || len(*in.Name) > 128 || !nameForm.MatchString(*in.Name) {
		return nil, apierr.New("InvalidTrailNameException", "Trail name %s is not valid. It must consist of 3 to 128 letters, digits, periods, "+
			"underscores and hyphens, and start and end with a letter or digit.", apierr.Clip(*in.Name))
	}
	if _, err := find(c, *in.Name); err == nil {
		return nil, apierr.New("TrailAlreadyExistsException", "Trail %s already exists for customer: %s", *in.Name, c.Account)
	}
	if len(ownedTrails(c)) >= maxTrails {
		return nil, apierr.New("MaximumNumberOfTrailsExceededException", "User: %s already has %d trails in %s.", c.Account, maxTrails, c.Region)
	}
	t := &model.Trail{
		ID: trailID(c, *in.Name), Owned: c.Owner(), Name: *in.Name, MultiRegion: ptr.Val(in.IsMultiRegionTrail),
		Global: ptr.Or(in.IncludeGlobalServiceEvents, true), Created: c.Now(),
	}
	if err := cmp.Or(a.place(c, t, in.S3BucketName, in.S3KeyPrefix), a.logTo(c, t, in.CloudWatchLogsLogGroupArn, in.CloudWatchLogsRoleArn)); err != nil {
		return nil, err
	}
	var err error
	if t.Tags, err = tagRule.Add(nil, in.RequestTags()); err != nil {
		return nil, err
	}
	return toSaved(t), store.Trails.Put(c.Tx, t)
}

// logTo sets the log group that also receives a trail's records. An empty ARN removes the group.
func (a *API) logTo(c *action.Call, t *model.Trail, group, role *string) error {
	if group == nil {
		return nil
	}
	t.LogGroup, t.LogRole = *group, ptr.Val(role)
	switch {
	case *group == "":
		t.LogRole = ""
		return nil
	case !c.Knows(schema.LogFilters):
		return store.ErrUpgrading
	case len(t.LogRole) > 2048 || !store.LogGroupsByName.Has(c, store.Key(c.Account, c.Region, t.LogGroupName())):
		return apierr.New("InvalidCloudWatchLogsLogGroupArnException", "%s is not the ARN of a log group in this account and region.", apierr.Clip(*group))
	}
	return a.requireLogAccess(c, t)
}

// refuse returns an error for the trail options that Mica does not support.
func refuse(topic, key string, digests, organization bool) error {
	switch {
	case topic != "":
		return unsupported("SNS topics")
	case key != "":
		return unsupported("KMS keys for trails")
	case digests:
		return unsupported("Digests for log file validation")
	case organization:
		return unsupported("Organizations")
	}
	return nil
}

func (a *API) updateTrail(c *action.Call, in *cloudtrail.UpdateTrailRequest) (*cloudtrail.UpdateTrailResponse, error) {
	if err := refuse(ptr.Val(in.SnsTopicName), ptr.Val(in.KmsKeyId), ptr.Val(in.EnableLogFileValidation), ptr.Val(in.IsOrganizationTrail)); err != nil {
		return nil, err
	}
	next, err := find(c, *in.Name)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(a.place(c, next, in.S3BucketName, in.S3KeyPrefix), a.logTo(c, next, in.CloudWatchLogsLogGroupArn, in.CloudWatchLogsRoleArn)); err != nil {
		return nil, err
	}
	ptr.Assign(&next.Global, in.IncludeGlobalServiceEvents)
	ptr.Assign(&next.MultiRegion, in.IsMultiRegionTrail)
	return (*cloudtrail.UpdateTrailResponse)(toSaved(next)), store.Trails.Put(c.Tx, next)
}

func (a *API) deleteTrail(c *action.Call, in *cloudtrail.DeleteTrailRequest) (*cloudtrail.DeleteTrailResponse, error) {
	t, err := find(c, *in.Name)
	if err != nil {
		return nil, err
	}
	return nil, store.Trails.Delete(c.Tx, t.ID)
}

// ownedTrails returns the caller's trails in its region.
func ownedTrails(c *action.Call) []*model.Trail {
	return slices.Collect(store.Trails.Prefix(c, trailID(c, "")))
}

func toTrail(t *model.Trail) *cloudtrail.Trail {
	out := &cloudtrail.Trail{
		Name: &t.Name, S3BucketName: &t.Bucket, IncludeGlobalServiceEvents: &t.Global, IsMultiRegionTrail: &t.MultiRegion, HomeRegion: &t.Region, TrailARN: new(trailARN(t)),
		LogFileValidationEnabled: new(false), HasCustomEventSelectors: new(len(t.Selectors) > 0), HasInsightSelectors: new(false), IsOrganizationTrail: new(false),
	}
	if t.LogGroup != "" {
		out.CloudWatchLogsLogGroupArn, out.CloudWatchLogsRoleArn = &t.LogGroup, &t.LogRole
	}
	out.S3KeyPrefix = ptr.NonZero(t.Prefix)
	return out
}

// toSaved returns the response of CreateTrail. UpdateTrail's response has the same members.
func toSaved(t *model.Trail) *cloudtrail.CreateTrailResponse {
	s := toTrail(t)
	return &cloudtrail.CreateTrailResponse{
		Name: s.Name, TrailARN: s.TrailARN, S3BucketName: s.S3BucketName, S3KeyPrefix: s.S3KeyPrefix,
		IncludeGlobalServiceEvents: s.IncludeGlobalServiceEvents, IsMultiRegionTrail: s.IsMultiRegionTrail,
		LogFileValidationEnabled: s.LogFileValidationEnabled, IsOrganizationTrail: s.IsOrganizationTrail,
		CloudWatchLogsLogGroupArn: s.CloudWatchLogsLogGroupArn, CloudWatchLogsRoleArn: s.CloudWatchLogsRoleArn,
	}
}

func (a *API) getTrail(c *action.Call, in *cloudtrail.GetTrailRequest) (*cloudtrail.GetTrailResponse, error) {
	t, err := find(c, *in.Name)
	if err != nil {
		return nil, err
	}
	return &cloudtrail.GetTrailResponse{Trail: toTrail(t)}, nil
}

func (a *API) describeTrails(c *action.Call, in *cloudtrail.DescribeTrailsRequest) (*cloudtrail.DescribeTrailsResponse, error) {
	out := &cloudtrail.DescribeTrailsResponse{TrailList: []*cloudtrail.Trail{}}
	for _, t := range ownedTrails(c) {
		if len(in.TrailNameList) == 0 || slices.Contains(in.TrailNameList, t.Name) || slices.Contains(in.TrailNameList, trailARN(t)) {
			out.TrailList = append(out.TrailList, toTrail(t))
		}
	}
	return out, nil
}

func (a *API) listTrails(c *action.Call, in *cloudtrail.ListTrailsRequest) (*cloudtrail.ListTrailsResponse, error) {
	out := &cloudtrail.ListTrailsResponse{Trails: []*cloudtrail.TrailInfo{}} // all fit on a page
	for t := range store.Trails.Prefix(c, store.Key(c.Account, "")) {
		out.Trails = append(out.Trails, &cloudtrail.TrailInfo{TrailARN: new(trailARN(t)), Name: &t.Name, HomeRegion: &t.Region})
	}
	return out, nil
}

func (a *API) startLogging(c *action.Call, in *cloudtrail.StartLoggingRequest) (*cloudtrail.StartLoggingResponse, error) {
	next, err := find(c, *in.Name)
	if err != nil || next.Logging {
		return nil, err
	}
	next.Logging, next.Started = true, c.Now()
	return nil, store.Trails.Put(c.Tx, next)
}

func (a *API) stopLogging(c *action.Call, in *cloudtrail.StopLoggingRequest) (*cloudtrail.StopLoggingResponse, error) {
	next, err := find(c, *in.Name)
	if err != nil || !next.Logging {
		return nil, err
	}
	next.Logging, next.Stopped = false, c.Now()
	return nil, store.Trails.Put(c.Tx, next)
}

func (a *API) getTrailStatus(c *action.Call, in *cloudtrail.GetTrailStatusRequest) (*cloudtrail.GetTrailStatusResponse, error) {
	t, err := find(c, *in.Name)
	if err != nil {
		return nil, err
	}
	return &cloudtrail.GetTrailStatusResponse{
		IsLogging: &t.Logging, StartLoggingTime: ptr.NonZero(t.Started.UTC()), StopLoggingTime: ptr.NonZero(t.Stopped.UTC()),
		LatestDeliveryTime: ptr.NonZero(t.Delivered.UTC()), LatestDeliveryError: ptr.NonZero(t.Fault),
	}, nil
}

func (a *API) putEventSelectors(c *action.Call, in *cloudtrail.PutEventSelectorsRequest) (*cloudtrail.PutEventSelectorsResponse, error) {
	if len(in.AdvancedEventSelectors) > 0 {
		return nil, unsupported("Advanced event selectors")
	}
	next, err := find(c, *in.TrailName)
	if err != nil {
		return nil, err
	}
	if len(in.EventSelectors) == 0 || len(in.EventSelectors) > 5 {
		return nil, apierr.New("InvalidEventSelectorsException",
			"A trail must have 1 to 5 event selectors, but the request has %d.", len(in.EventSelectors))
	}
	next.Selectors = nil
	for _, s := range in.EventSelectors {
		if len(s.DataResources) > 0 {
			return nil, unsupported("Data events")
		}
		next.Selectors = append(next.Selectors, model.TrailSelector{
			ReadWrite: ptr.Or(s.ReadWriteType, cloudtrail.ReadWriteTypeAll), Management: ptr.Or(s.IncludeManagementEvents, true),
			Exclude: s.ExcludeManagementEventSources,
		})
	}
	return &cloudtrail.PutEventSelectorsResponse{TrailARN: new(trailARN(next)), EventSelectors: selectors(next)}, store.Trails.Put(c.Tx, next)
}

func selectors(t *model.Trail) []*cloudtrail.EventSelector {
	all := t.Selectors
	if len(all) == 0 {
		all = []model.TrailSelector{{ReadWrite: cloudtrail.ReadWriteTypeAll, Management: true}}
	}
	var out []*cloudtrail.EventSelector
	for _, s := range all {
		out = append(out, &cloudtrail.EventSelector{ReadWriteType: &s.ReadWrite, IncludeManagementEvents: &s.Management, DataResources: []*cloudtrail.DataResource{}, ExcludeManagementEventSources: append([]string{}, s.Exclude...)})
	}
	return out
}

func (a *API) getEventSelectors(c *action.Call, in *cloudtrail.GetEventSelectorsRequest) (*cloudtrail.GetEventSelectorsResponse, error) {
	t, err := find(c, *in.TrailName)
	if err != nil {
		return nil, err
	}
	return &cloudtrail.GetEventSelectorsResponse{TrailARN: new(trailARN(t)), EventSelectors: selectors(t)}, nil
}
