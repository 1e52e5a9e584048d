package stacktest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/require"
)

func importCertificate(t *testing.T, c *Cloud) (arn string) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	private, err := x509.MarshalPKCS8PrivateKey(key)
	require.NoError(t, err)
	self := &x509.Certificate{DNSNames: []string{"example.com"}, NotBefore: time.Now(), NotAfter: time.Now().AddDate(1, 0, 0)}
	public, err := x509.CreateCertificate(rand.Reader, self, self, key.Public(), key)
	require.NoError(t, err)

	return c.Do("acm:ImportCertificate", Map{
		"Certificate": pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: public}),
		"PrivateKey":  pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}),
	}).Text("CertificateArn")
}

func TestListenerWithTLS(t *testing.T) {
	const policy = "ELBSecurityPolicy-TLS13-1-2-2021-06"
	for _, test := range []struct{ kind, plain, secure, option, path, stated, removed string }{
		{"application", "HTTP", "HTTPS", "MutualAuthentication: {Mode: passthrough}", "MutualAuthentication.Mode", "passthrough", "off"},
		{"network", "TCP", "TLS", "AlpnPolicy: [HTTP2Only]", "AlpnPolicy.0", "HTTP2Only", "None"},
	} {
		Run(t, func(t *testing.T, c *Cloud) {
			subnets := c.Do("ec2:DescribeSubnets", nil)
			template := func(protocol string) string {
				return fmt.Sprintf(`
Resources:
  Balancer: {Type: AWS::ElasticLoadBalancingV2::LoadBalancer, Properties: {Type: %s, Subnets: %s}}
  Web: {Type: AWS::ElasticLoadBalancingV2::TargetGroup, Properties: {VpcId: %s, Protocol: %s, Port: 80}}
  Listener:
    Type: AWS::ElasticLoadBalancingV2::Listener
    Properties: {LoadBalancerArn: !Ref Balancer, Port: 443, DefaultActions: [{Type: forward, TargetGroupArn: !Ref Web}], Protocol: %s}
`, test.kind, subnets.Text("Subnets.*.SubnetId"), subnets.Text("Subnets.0.VpcId"), test.plain, protocol)
			}
			secure := test.secure + ", Certificates: [{CertificateArn: '" + importCertificate(t, c) + "'}]"
			s := c.Create("web", template(secure)).Want(model.StackCreated)
			update := func(protocol string) Map {
				arn := s.Update(template(protocol)).Want(model.StackUpdated).Physical("Listener")
				return c.Do("elasticloadbalancing:DescribeListeners", Map{"ListenerArns": arn}).Map("Listeners.0")
			}

			full := secure + ", SslPolicy: " + policy + ", " + test.option
			wantTexts(t, update(full), "SslPolicy", policy, test.path, test.stated)
			wantTexts(t, update(secure), "SslPolicy", "ELBSecurityPolicy-2016-08", test.path, test.removed)
			update(full)
			wantTexts(t, update(test.plain), "Protocol", test.plain, "Certificates.0", "")
		})
	}
}
