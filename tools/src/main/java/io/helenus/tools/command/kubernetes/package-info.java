/// `helenus kubernetes`: the steps of a Helm upgrade that StatefulSets cannot take. The chart runs each as a Job. They keep no
/// state of their own, so they can be interrupted and repeated, and they contact only the API server.
///
/// | class | job |
/// |---|---|
/// | `KubernetesCommand` | parses the command line |
/// | `Access` | refuses a change of authentication or TLS that the running pods or their clients could not follow |
/// | `GeneratedSecret` | creates the release's passwords and cluster secret, once |
/// | `UpgradePreparation` | before Helm applies a change: refuses to drop a serving node, and expands volumes |
/// | `Rollout` | afterwards: replaces the outdated pods of all zones, one at a time |
/// | `HelmRelease`, `Pod` | read the release's objects |
/// | `KubernetesApi`, `InClusterApi` | send requests with the pod's service account |
///
/// A new volume size recreates the StatefulSets while their pods keep running. If that upgrade fails, it can be
/// repeated or rolled back.
@NullMarked
package io.helenus.tools.command.kubernetes;

import org.jspecify.annotations.NullMarked;
