"""The table of the Kubernetes fields that the audit understands. Any other field counts as not modelled.

Each row lists fields of one Kubernetes type, separated by spaces:

- ``name`` covers the field and everything within it.
- ``name:Type`` means that the rows of ``Type`` classify the fields within it.
- ``name=A|B`` covers only these values. Another row may cover others.
"""

from enum import StrEnum
from functools import cache

from attrs import Factory, define, frozen

from seatrial.audit.dump.pod_spec import PACKING_SCHEDULER


class Treatment(StrEnum):
    MODELLED = "modelled"
    IRRELEVANT = "irrelevant"
    NOT_MODELLED = "not modelled"


@frozen
class Row:
    """Fields that are treated alike.

    Attributes:
        is_about_host: Whether they matter only if the pod moves to a machine that is set up differently.
        is_in_schema: False if the version of Kubernetes that ``make conformance`` runs does not have them.
    """

    treatment: Treatment
    fields: str
    reason: str = ""
    is_about_host: bool = False
    is_in_schema: bool = True


def _modelled(fields: str, how: str = "") -> Row:
    return Row(Treatment.MODELLED, fields, how)


def _irrelevant(fields: str, reason: str, *, is_in_schema: bool = True) -> Row:
    return Row(Treatment.IRRELEVANT, fields, reason, is_in_schema=is_in_schema)


def _unmodelled(fields: str, reason: str, *, is_in_schema: bool = True) -> Row:
    return Row(Treatment.NOT_MODELLED, fields, reason, is_in_schema=is_in_schema)


def _needs(fields: str, what: str) -> Row:
    return Row(Treatment.NOT_MODELLED, fields, f"another node may lack {what}", is_about_host=True)


PLUGINS = "Admission plugins"

_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
_SAME = "has the same effect on every node"
_DELAY = "changes when the cluster settles, not how"
_REFERENCE = "what it refers to is assumed to be still available, from every node"
_ROLLOUT = "applies only to a rollout or a scale-down, which is unknown in itself"
_SECURITY = "for Pod Security"
_DECLARED = "the node must declare the feature"
_DEVICES = "dynamic resource allocation is not modelled"
_SAFE_SYSCTLS = (
    "kernel.shm_rmid_forced|net.ipv4.ip_local_port_range|net.ipv4.tcp_syncookies|net.ipv4.ping_group_range|"
    "net.ipv4.ip_unprivileged_port_start"
)

_PREFERRED = _irrelevant("preferredDuringSchedulingIgnoredDuringExecution", "every score is allowed for")
_TEMPLATE = _modelled("template:PodTemplateSpec")
_SELECTOR = _irrelevant("selector", "owner references show the pods")
_NO_REPLICAS = _irrelevant("replicas", "the API server drops it from this kind", is_in_schema=False)
_CONTROLLER = (_TEMPLATE, _SELECTOR, _irrelevant("minReadySeconds", _DELAY))
_SCALED = (_modelled("replicas"), *_CONTROLLER)
_POD_AFFINITY = (_modelled(f"{_REQUIRED}:PodAffinityTerm"), _PREFERRED)
_PROFILE = (
    _modelled("type=RuntimeDefault|Unconfined", _SECURITY),
    _needs("type=Localhost", "the profile"),
    _irrelevant("localhostProfile", "goes with the type Localhost"),
)
_SECURITY_CONTEXT = _modelled(
    "runAsNonRoot runAsUser seLinuxOptions:SELinuxOptions seccompProfile:SeccompProfile "
    "appArmorProfile:AppArmorProfile windowsOptions:WindowsSecurityContextOptions",
    _SECURITY,
)
_ACTIONS = _modelled("httpGet:HTTPGetAction tcpSocket:TCPSocketAction", _SECURITY)
_PROBED_HOST = (
    _modelled("host=localhost|127.0.0.1|::1", _SECURITY),
    _needs("host", "a route to the host of a probe or hook"),
)
_WEBHOOK = (
    _modelled(
        "name clientConfig:WebhookClientConfig rules:RuleWithOperations failurePolicy=Fail|Ignore "
        "matchPolicy=Exact|Equivalent namespaceSelector:LabelSelector objectSelector:LabelSelector"
    ),
    _modelled("matchConditions:MatchCondition", "they may or may not match"),
    _irrelevant("admissionReviewVersions sideEffects", "a webhook that answers is assumed to admit"),
    _irrelevant("timeoutSeconds", _DELAY),
)

TABLE: dict[str, tuple[Row, ...]] = {
    "PodSpec": (
        _modelled(
            "affinity:Affinity containers:Container initContainers:Container hostNetwork nodeSelector "
            "overhead preemptionPolicy=Never|PreemptLowerPriority priority priorityClassName "
            "resources:ResourceRequirements securityContext:PodSecurityContext tolerations:Toleration "
            "topologySpreadConstraints:TopologySpreadConstraint volumes:Volume "
            f"schedulerName=default-scheduler|{PACKING_SCHEDULER}"
        ),
        _modelled("nodeName", "unknown in a template"),
        _modelled("os:PodOS", "unknown if it may be bound to a node with another system"),
        _modelled("serviceAccountName serviceAccount", "unknown if the dump shows that the account is gone"),
        _modelled("activeDeadlineSeconds", "for the scopes of quotas"),
        _modelled("hostIPC hostPID hostUsers=true", _SECURITY),
        _irrelevant(
            "automountServiceAccountToken dnsConfig dnsPolicy enableServiceLinks hostAliases hostname "
            "hostnameOverride restartPolicy=Always|OnFailure|Never setHostnameAsFQDN shareProcessNamespace "
            "subdomain",
            _SAME,
        ),
        _irrelevant("ephemeralContainers", "they reserve nothing, and a new pod has none"),
        _irrelevant("imagePullSecrets", _REFERENCE),
        _irrelevant("terminationGracePeriodSeconds", _DELAY),
        _unmodelled("schedulerName", "the scheduler {value} is not modelled"),
        _unmodelled("readinessGates", "another controller decides when a pod with readiness gates is ready"),
        _unmodelled("resourceClaims", _DEVICES),
        _unmodelled("schedulingGates", "scheduling gates are not modelled"),
        _unmodelled("schedulingGroup workloadRef", "gang scheduling is not modelled", is_in_schema=False),
        _unmodelled("runtimeClassName", "its RuntimeClass may have changed, or a node may lack the handler"),
        _needs("hostUsers=false", "user namespaces"),
    ),
    "PodOS": (_modelled("name=linux|windows"),),
    "Container": (
        _modelled(
            "name ports:ContainerPort resources:ResourceRequirements restartPolicy=Always|OnFailure|Never "
            "restartPolicyRules:ContainerRestartRule securityContext:SecurityContext"
        ),
        _modelled(
            "lifecycle:Lifecycle livenessProbe:Probe readinessProbe:Probe startupProbe:Probe", _SECURITY
        ),
        _irrelevant(
            "args command resizePolicy stdin stdinOnce terminationMessagePath "
            "terminationMessagePolicy tty volumeDevices volumeMounts:VolumeMount workingDir",
            _SAME,
        ),
        _irrelevant("env envFrom image imagePullPolicy=Always|IfNotPresent", _REFERENCE),
        _needs("imagePullPolicy=Never", "an image that is never pulled"),
    ),
    "ContainerRestartRule": (
        _modelled("action=RestartAllContainers", _DECLARED),
        _irrelevant("action=Restart exitCodes", _SAME),
    ),
    "ContainerPort": (
        _modelled("containerPort hostIP hostPort protocol=TCP|UDP|SCTP"),
        _irrelevant("name", _SAME),
    ),
    "ResourceRequirements": (
        _modelled("limits requests"),
        _irrelevant("claims", "goes with the pod's resourceClaims"),
    ),
    "VolumeMount": (
        Row(Treatment.MODELLED, "bindMountOptions", _DECLARED, is_in_schema=False),
        _irrelevant(
            "mountPath mountPropagation name readOnly recursiveReadOnly=Disabled|IfPossible subPath "
            "subPathExpr",
            _SAME,
        ),
        _needs("recursiveReadOnly=Enabled", "recursive read-only mounts"),
    ),
    "Probe": (
        _ACTIONS,
        _irrelevant("exec grpc failureThreshold timeoutSeconds", _SAME),
        _irrelevant(
            "initialDelaySeconds periodSeconds successThreshold terminationGracePeriodSeconds", _DELAY
        ),
    ),
    "Lifecycle": (
        _modelled("postStart:LifecycleHandler preStop:LifecycleHandler", _SECURITY),
        _irrelevant("stopSignal", _DELAY),
    ),
    "LifecycleHandler": (_ACTIONS, _irrelevant("exec sleep", _SAME)),
    "HTTPGetAction": (*_PROBED_HOST, _irrelevant("httpHeaders path port scheme", _SAME)),
    "TCPSocketAction": (*_PROBED_HOST, _irrelevant("port", _SAME)),
    "PodSecurityContext": (
        _SECURITY_CONTEXT,
        _modelled("sysctls:Sysctl", _SECURITY),
        _irrelevant(
            "fsGroup fsGroupChangePolicy runAsGroup seLinuxChangePolicy=Recursive supplementalGroups "
            "supplementalGroupsPolicy=Merge",
            _SAME,
        ),
        _unmodelled("seLinuxChangePolicy=MountOption", "another pod may mount its volume with another label"),
        _needs("supplementalGroupsPolicy=Strict", "support for strict supplemental groups"),
    ),
    "SecurityContext": (
        _SECURITY_CONTEXT,
        _modelled(
            "allowPrivilegeEscalation capabilities:Capabilities privileged procMount=Default|Unmasked",
            _SECURITY,
        ),
        _irrelevant("readOnlyRootFilesystem runAsGroup", _SAME),
    ),
    "Capabilities": (_modelled("add drop", _SECURITY),),
    "SELinuxOptions": (_modelled("role type user", _SECURITY), _irrelevant("level", _SAME)),
    "SeccompProfile": _PROFILE,
    "AppArmorProfile": _PROFILE,
    "WindowsSecurityContextOptions": (
        _modelled("hostProcess", _SECURITY),
        _irrelevant("runAsUserName", _SAME),
        _needs("gmsaCredentialSpec gmsaCredentialSpecName", "access to the managed service account"),
    ),
    "Sysctl": (
        _modelled(f"name={_SAFE_SYSCTLS}", _SECURITY),
        _irrelevant("value", _SAME),
        _needs("name", "the kubelet setting or the kernel that a sysctl needs"),
    ),
    "Affinity": (
        _modelled("nodeAffinity:NodeAffinity podAffinity:PodAffinity podAntiAffinity:PodAntiAffinity"),
    ),
    "NodeAffinity": (_modelled(f"{_REQUIRED}:NodeSelector"), _PREFERRED),
    "NodeSelector": (_modelled("nodeSelectorTerms:NodeSelectorTerm"),),
    "NodeSelectorTerm": (
        _modelled("matchExpressions:NodeSelectorRequirement matchFields:NodeSelectorRequirement"),
    ),
    "NodeSelectorRequirement": (_modelled("key operator=In|NotIn|Exists|DoesNotExist|Gt|Lt values"),),
    "PodAffinity": _POD_AFFINITY,
    "PodAntiAffinity": _POD_AFFINITY,
    "PodAffinityTerm": (
        _modelled(
            "labelSelector:LabelSelector matchLabelKeys mismatchLabelKeys namespaceSelector:LabelSelector "
            "namespaces topologyKey"
        ),
    ),
    "LabelSelector": (_modelled("matchExpressions:LabelSelectorRequirement matchLabels"),),
    "LabelSelectorRequirement": (_modelled("key operator=In|NotIn|Exists|DoesNotExist values"),),
    "Toleration": (
        _modelled(
            "effect=NoSchedule|PreferNoSchedule|NoExecute key operator=Equal|Exists tolerationSeconds value"
        ),
        _unmodelled("operator=Gt|Lt", "tolerations that compare numbers are not modelled"),
    ),
    "TopologySpreadConstraint": (
        _modelled(
            "labelSelector:LabelSelector matchLabelKeys maxSkew minDomains nodeAffinityPolicy=Honor|Ignore "
            "nodeTaintsPolicy=Honor|Ignore topologyKey whenUnsatisfiable=DoNotSchedule|ScheduleAnyway"
        ),
    ),
    "Volume": (
        _modelled("name csi:CSIVolumeSource persistentVolumeClaim:PersistentVolumeClaimVolumeSource"),
        _modelled("hostPath:HostPathVolumeSource", _SECURITY),
        _irrelevant("downwardAPI emptyDir", _SAME),
        _irrelevant(
            "azureFile cephfs configMap gitRepo glusterfs nfs projected:ProjectedVolumeSource secret",
            _REFERENCE,
        ),
        _unmodelled(
            "awsElasticBlockStore azureDisk cinder ephemeral fc flexVolume flocker gcePersistentDisk iscsi "
            "photonPersistentDisk portworxVolume quobyte rbd scaleIO storageos vsphereVolume",
            "volumes of the type {field} are not modelled",
        ),
        _needs("image", "support for image volumes"),
    ),
    "PersistentVolumeClaimVolumeSource": (_modelled("claimName"), _irrelevant("readOnly", _SAME)),
    "PersistentVolumeSpec": (
        _modelled(
            "accessModes=ReadWriteOnce|ReadWriteOncePod|ReadWriteMany|ReadOnlyMany "
            "awsElasticBlockStore:AWSElasticBlockStoreVolumeSource azureDisk:AzureDiskVolumeSource "
            "cinder:CinderPersistentVolumeSource csi:CSIPersistentVolumeSource "
            "gcePersistentDisk:GCEPersistentDiskVolumeSource hostPath:HostPathVolumeSource "
            "local:LocalVolumeSource nodeAffinity:VolumeNodeAffinity"
        ),
        _irrelevant("azureFile cephfs glusterfs iscsi nfs portworxVolume rbd vsphereVolume", _REFERENCE),
        _irrelevant(
            "capacity claimRef mountOptions persistentVolumeReclaimPolicy storageClassName "
            "volumeAttributesClassName volumeMode",
            _SAME,
        ),
        _needs(
            "fc flexVolume flocker photonPersistentDisk quobyte scaleIO storageos",
            "support for volumes of the type {field}",
        ),
    ),
    "VolumeNodeAffinity": (_modelled("required:NodeSelector"),),
    "LocalVolumeSource": (_irrelevant("fsType path", "the node affinity tells where it exists"),),
    "AWSElasticBlockStoreVolumeSource": (
        _modelled("volumeID"),
        _irrelevant("fsType partition readOnly", _SAME),
    ),
    "GCEPersistentDiskVolumeSource": (_modelled("pdName"), _irrelevant("fsType partition readOnly", _SAME)),
    "AzureDiskVolumeSource": (
        _modelled("diskURI"),
        _irrelevant("cachingMode diskName fsType kind readOnly", _SAME),
    ),
    "CinderPersistentVolumeSource": (_modelled("volumeID"), _irrelevant("fsType readOnly secretRef", _SAME)),
    "CSIPersistentVolumeSource": (
        _modelled("driver volumeHandle"),
        _irrelevant("fsType readOnly volumeAttributes", _SAME),
        _irrelevant(
            "controllerExpandSecretRef controllerPublishSecretRef nodeExpandSecretRef "
            "nodePublishSecretRef nodeStageSecretRef",
            _REFERENCE,
        ),
    ),
    "CSIVolumeSource": (
        _modelled("driver", "unknown if it may be bound to a node without the driver"),
        _irrelevant("fsType readOnly volumeAttributes", _SAME),
        _irrelevant("nodePublishSecretRef", _REFERENCE),
    ),
    "HostPathVolumeSource": (
        _irrelevant("path type=DirectoryOrCreate|FileOrCreate", "the path need not exist"),
        _needs("type=Directory|File|Socket|CharDevice|BlockDevice", "a hostPath that must exist"),
    ),
    "ProjectedVolumeSource": (_irrelevant("defaultMode sources:VolumeProjection", _SAME),),
    "VolumeProjection": (
        _irrelevant("clusterTrustBundle configMap downwardAPI secret serviceAccountToken", _REFERENCE),
        _unmodelled("podCertificate", "a new pod waits for the signer of its certificate"),
    ),
    "PodTemplateSpec": (_modelled("metadata:ObjectMeta spec:PodSpec"),),
    "ObjectMeta": (
        _modelled("labels"),
        _modelled("annotations", "those for AppArmor count as its field"),
        _modelled("finalizers", "unknown where the end of a pod is awaited"),
        _irrelevant(
            "creationTimestamp deletionGracePeriodSeconds deletionTimestamp generateName generation "
            "managedFields name namespace ownerReferences resourceVersion selfLink uid",
            "not copied from a template",
        ),
    ),
    "DeploymentSpec": (
        *_SCALED,
        _irrelevant("paused", "its ReplicaSet still replaces pods"),
        _irrelevant("progressDeadlineSeconds revisionHistoryLimit strategy", _ROLLOUT),
    ),
    "ReplicaSetSpec": _SCALED,
    "ReplicationControllerSpec": _SCALED,
    "StatefulSetSpec": (
        *_SCALED,
        _modelled(
            "ordinals:StatefulSetOrdinals podManagementPolicy=OrderedReady|Parallel "
            "volumeClaimTemplates:PersistentVolumeClaim"
        ),
        _irrelevant("persistentVolumeClaimRetentionPolicy revisionHistoryLimit updateStrategy", _ROLLOUT),
        _irrelevant("serviceName", _SAME),
    ),
    "StatefulSetOrdinals": (_modelled("start"),),
    "PersistentVolumeClaim": (
        _irrelevant(
            "apiVersion kind metadata spec status", "the claim with this name is read, or is unknown"
        ),
    ),
    "DaemonSetSpec": (
        *_CONTROLLER,
        _irrelevant("revisionHistoryLimit updateStrategy", "a new node gets the latest template"),
        _irrelevant("templateGeneration", "only numbers the templates", is_in_schema=False),
        _NO_REPLICAS,
    ),
    "JobSpec": (
        _TEMPLATE,
        _modelled(
            "backoffLimit backoffLimitPerIndex completions managedBy=kubernetes.io/job-controller "
            "parallelism podFailurePolicy:PodFailurePolicy podReplacementPolicy=Failed|TerminatingOrFailed "
            "suspend=false"
        ),
        _irrelevant("manualSelector selector", _SELECTOR.reason),
        _irrelevant("completionMode=Indexed|NonIndexed", "both replace a lost pod"),
        _irrelevant("maxFailedIndexes", "one failed index already counts as not recovering"),
        _irrelevant("successPolicy ttlSecondsAfterFinished", "running pods are assumed to keep running"),
        _NO_REPLICAS,
        _unmodelled("activeDeadlineSeconds", "its activeDeadlineSeconds may pass before the pod is replaced"),
        _unmodelled("managedBy", "the controller in its managedBy is not modelled"),
        _unmodelled("suspend=true", "it is being suspended, and creates no new pod"),
    ),
    "PodFailurePolicy": (_modelled("rules:PodFailurePolicyRule"),),
    "PodFailurePolicyRule": (
        _modelled(
            "action=Count|FailIndex|FailJob|Ignore onExitCodes:PodFailurePolicyOnExitCodesRequirement "
            "onPodConditions:PodFailurePolicyOnPodConditionsPattern"
        ),
    ),
    "PodFailurePolicyOnExitCodesRequirement": (
        _irrelevant("containerName operator values", "every exit code is allowed for"),
    ),
    "PodFailurePolicyOnPodConditionsPattern": (_modelled("status type"),),
    "PodDisruptionBudgetSpec": (
        _modelled(
            "maxUnavailable minAvailable selector:LabelSelector "
            "unhealthyPodEvictionPolicy=AlwaysAllow|IfHealthyBudget"
        ),
    ),
    "NodeSpec": (
        _modelled("taints:Taint unschedulable"),
        _irrelevant("externalID providerID", "only names the machine"),
        _irrelevant("configSource", "the node's status shows the resulting capacity"),
        _irrelevant("podCIDR podCIDRs", "a node is assumed to have an address for each pod that it allows"),
    ),
    "Taint": (
        _modelled("effect=NoSchedule|PreferNoSchedule|NoExecute key value"),
        _irrelevant("timeAdded", _DELAY),
    ),
    "ValidatingWebhook": _WEBHOOK,
    "MutatingWebhook": (*_WEBHOOK, _irrelevant("reinvocationPolicy", "a second call needs the same pods")),
    "WebhookClientConfig": (
        _modelled("service:ServiceReference"),
        _modelled("url", "unknown unless it is a loopback address"),
        _irrelevant("caBundle", "a ready pod is assumed to answer"),
    ),
    "ServiceReference": (
        _modelled("name namespace"),
        _irrelevant("path port", "a ready pod is assumed to answer"),
    ),
    "RuleWithOperations": (
        _modelled(
            "apiGroups apiVersions operations=*|CREATE|UPDATE|DELETE|CONNECT resources "
            "scope=*|Cluster|Namespaced"
        ),
    ),
    "MatchCondition": (_irrelevant("expression name", "either result is allowed for"),),
    PLUGINS: (
        _modelled(
            "DefaultTolerationSeconds LimitRanger MutatingAdmissionWebhook NamespaceLifecycle PodSecurity "
            "Priority ResourceQuota ValidatingAdmissionWebhook"
        ),
        _modelled("ServiceAccount", "unknown if the dump shows that the account is gone"),
        _irrelevant(
            "CertificateApproval CertificateSigning CertificateSubjectRestriction ClusterTrustBundleAttest "
            "DefaultIngressClass PersistentVolumeClaimResize",
            "replacing a pod sends no such request",
        ),
        _irrelevant(
            "DefaultStorageClass StorageObjectInUseProtection",
            "a claim that is new or being deleted is unknown in itself",
        ),
        _irrelevant("PodTopologyLabels", "a selector for a label outside the template is unknown in itself"),
        _irrelevant("TaintNodesByCondition", "a new node is assumed to become ready"),
        _unmodelled("RuntimeClass", "applies to a pod with a runtimeClassName"),
        _unmodelled(
            "MutatingAdmissionPolicy ValidatingAdmissionPolicy",
            "applies to the requests that a binding in the dump may change or deny",
        ),
    ),
}


@define
class Entry:
    """The classification of one field.

    Attributes:
        type: The type whose rows classify the fields within it, or "".
        values: The row for each value that the table lists.
        row: The row for any other value, or None if there is none.
    """

    type: str = ""
    values: dict[str, Row] = Factory(dict)
    row: Row | None = None

    @property
    def rows(self) -> list[Row]:
        return [*self.values.values(), *filter(None, [self.row])]


@cache
def entries(type_name: str) -> dict[str, Entry]:
    """Return the fields of a type in the table, by name."""
    found: dict[str, Entry] = {}
    for row in TABLE[type_name]:
        for word in row.fields.split():
            field, _, values = word.partition("=")
            name, _, inner = field.partition(":")
            entry = found.setdefault(name, Entry(inner))
            if values:
                entry.values |= dict.fromkeys(values.split("|"), row)
            else:
                entry.row = row
    return found
