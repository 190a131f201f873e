//! Reading templates and reporting their hashes.

use expect_test::{Expect, expect};
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::{Limit, Limits};
use kubeloupe_formats::template::internal::{HashOptions, HashReport, describe_hash_error, parse_minors};
use kubeloupe_formats::template::read_templates;
use kubeloupe_formats::text::Lang;

fn report(files: &[(&str, &str)], versions: Option<&str>, explain: bool, lang: Lang) -> HashReport {
    let sources: Vec<Source<'_>> = files
        .iter()
        .map(|(name, text)| Source {
            name,
            bytes: text.as_bytes(),
        })
        .collect();
    let options = HashOptions {
        minors: parse_minors(versions).unwrap(),
        collision_count: None,
        explain,
        // The largest collisionCount to try when reproducing a hash label.
        most: 20,
    };
    let objects = read_templates(&sources, Limits::default()).unwrap();
    HashReport::new(&objects, &options, |error| describe_hash_error(error, lang))
}

#[test]
fn every_version_notation_selects_its_minor() {
    for version in ["1.31", "v1.31", "1.31.4", "1.31+", "v1.31.4-eks-2d5f260"] {
        assert_eq!(parse_minors(Some(version)), Some(vec![31]), "{version}");
    }
    for version in ["31", "v1.7.0", "1.99+", "2.31"] {
        assert_eq!(parse_minors(Some(version)), None, "{version}");
    }
}

fn assert_report_text(report: &HashReport, lang: Lang, expected: Expect) {
    let mut text = report.text(lang);
    for warning in report.warnings(lang) {
        text.push_str(&format!("\n! {warning}"));
    }
    expected.assert_eq(&text);
}

const DEPLOYMENT: &str = "
apiVersion: apps/v1
kind: Deployment
metadata: { name: nginx, namespace: shop }
spec:
  template:
    metadata: { labels: { app: nginx } }
    spec:
      containers:
      - { name: nginx, image: nginx }
";

#[test]
fn report_groups_versions_and_lists_replica_set_names() {
    assert_report_text(
        &report(&[("d.yaml", DEPLOYMENT)], None, false, Lang::En),
        Lang::En,
        expect![[r#"
            Deployment shop/nginx (manifest)
              1.37         69b9cdbbdd  nginx-69b9cdbbdd"#]],
    );
    assert_report_text(
        &report(&[("d.yaml", DEPLOYMENT)], Some("all"), false, Lang::Zh),
        Lang::Zh,
        expect![[r#"
            Deployment shop/nginx（清单）
              1.38         64dd744ddb  nginx-64dd744ddb
              1.37         69b9cdbbdd  nginx-69b9cdbbdd
              1.36         7f8fbb96d   nginx-7f8fbb96d
              1.35         56c45fd5ff  nginx-56c45fd5ff
              1.34         66686b6766  nginx-66686b6766
              1.32 – 1.33  5869d7778c  nginx-5869d7778c
              1.31         676b6c5bbc  nginx-676b6c5bbc
              1.30         bf5d5cf98   nginx-bf5d5cf98
              1.28 – 1.29  7854ff8877  nginx-7854ff8877
              1.27         77b4fdf86c  nginx-77b4fdf86c
              1.26         748c667d99  nginx-748c667d99
              1.25         76d6c9b8c   nginx-76d6c9b8c
              1.24         8f458dc5b   nginx-8f458dc5b
              1.23         85b98978db  nginx-85b98978db
              1.19 – 1.22  6799fc88d8  nginx-6799fc88d8
              1.18         f89759699   nginx-f89759699
              1.16 – 1.17  86c57db685  nginx-86c57db685
              1.15         554b9c67f9  nginx-554b9c67f9
              1.14         65f88748fd  nginx-65f88748fd
              1.13         5c7588df    nginx-5c7588df
              1.12         55bd7c9fd   nginx-55bd7c9fd
              1.11         78f5d695bd  nginx-78f5d695bd  3491825168
              1.10         56f766d96f  nginx-56f766d96f  1293228529
              1.9          7d7cbfc4f   nginx-7d7cbfc4f  383769709
              1.8          745b5d6499  nginx-745b5d6499  3016182055
            ! Deployment shop/nginx 按清单处理。1.8 – 1.28, 1.31, 1.38 的 API 服务器默认值未经验证，请使用已存储的对象以获得可靠的哈希。"#]],
    );
}

#[test]
fn reports_explain_labels_fields_and_differences() {
    let stored = r#"{"kind":"List","apiVersion":"v1","items":[
        {"kind":"Secret","apiVersion":"v1","metadata":{"name":"s"},"data":{"a":"aaaa"}},
        {"kind":"ReplicaSet","apiVersion":"apps/v1","metadata":{"name":"nginx-6799fc88d8","namespace":"shop","uid":"u",
         "labels":{"app":"nginx","pod-template-hash":"6799fc88d8"}},
         "spec":{"template":{"metadata":{"labels":{"app":"nginx","pod-template-hash":"6799fc88d8"}},
         "spec":{"containers":[{"name":"nginx","image":"nginx","imagePullPolicy":"Always","terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","resources":{}}],
         "restartPolicy":"Always","terminationGracePeriodSeconds":30,"dnsPolicy":"ClusterFirst","securityContext":{},"schedulerName":"default-scheduler"}}}}]}"#;
    let actual = report(&[("rs.json", stored)], None, false, Lang::En);
    // A report is explained if every hash label was reproduced or cannot be checked.
    assert!(actual.is_explained() && !actual.has_errors());
    assert_report_text(
        &actual,
        Lang::En,
        expect![[r#"
            ReplicaSet shop/nginx-6799fc88d8 (stored object)
              1.37         69b9cdbbdd
              label 6799fc88d8: matches Kubernetes 1.19 – 1.22, without a collisionCount"#]],
    );
    let changed = stored.replace("\"image\":\"nginx\"", "\"image\":\"nginx:2\"");
    let actual = report(&[("rs.json", &changed)], None, false, Lang::En);
    assert!(!actual.is_explained());
    assert_report_text(
        &actual,
        Lang::En,
        expect![[r#"
            ReplicaSet shop/nginx-6799fc88d8 (stored object)
              1.37         5947fb78f6
              label 6799fc88d8: does not match this template in any version from 1.8 to 1.38, with any collisionCount up to 20. If the cluster is newer than 1.38, the label cannot be checked. Otherwise the template was changed, or the Deployment controller did not create this ReplicaSet."#]],
    );

    let other = DEPLOYMENT.replace("image: nginx", "image: nginx:2");
    let two_files = [("a.yaml", DEPLOYMENT), ("b.yaml", other.as_str())];
    assert_report_text(
        &report(&two_files, None, true, Lang::En),
        Lang::En,
        expect![[r#"
            Deployment shop/nginx (manifest)
              1.37         69b9cdbbdd  nginx-69b9cdbbdd
              Hash input in 1.37: 3489 bytes. Fields that are not zero or nil:
                given     metadata.labels[app]  app:nginx
                given     spec.containers[0].name  Name:(string)nginx
                given     spec.containers[0].image  Image:(string)nginx
                default   spec.containers[0].terminationMessagePath  TerminationMessagePath:(string)/dev/termination-log
                default   spec.containers[0].terminationMessagePolicy  TerminationMessagePolicy:(v1.TerminationMessagePolicy)File
                default   spec.containers[0].imagePullPolicy  ImagePullPolicy:(v1.PullPolicy)Always
                default   spec.restartPolicy  RestartPolicy:(v1.RestartPolicy)Always
                default   spec.terminationGracePeriodSeconds  TerminationGracePeriodSeconds:(*int64)30
                default   spec.dnsPolicy  DNSPolicy:(v1.DNSPolicy)ClusterFirst
                default   spec.schedulerName  SchedulerName:(string)default-scheduler

            Deployment shop/nginx (manifest)
              1.37         77575c794b  nginx-77575c794b
              Hash input in 1.37: 3497 bytes. Fields that are not zero or nil:
                given     metadata.labels[app]  app:nginx
                given     spec.containers[0].name  Name:(string)nginx
                given     spec.containers[0].image  Image:(string)nginx:2
                default   spec.containers[0].terminationMessagePath  TerminationMessagePath:(string)/dev/termination-log
                default   spec.containers[0].terminationMessagePolicy  TerminationMessagePolicy:(v1.TerminationMessagePolicy)File
                default   spec.containers[0].imagePullPolicy  ImagePullPolicy:(v1.PullPolicy)IfNotPresent
                default   spec.restartPolicy  RestartPolicy:(v1.RestartPolicy)Always
                default   spec.terminationGracePeriodSeconds  TerminationGracePeriodSeconds:(*int64)30
                default   spec.dnsPolicy  DNSPolicy:(v1.DNSPolicy)ClusterFirst
                default   spec.schedulerName  SchedulerName:(string)default-scheduler

              Deployment shop/nginx and Deployment shop/nginx: different templates with different hashes
                ~ spec.containers[0].image  Image:(string)nginx  →  Image:(string)nginx:2
                ~ spec.containers[0].imagePullPolicy  ImagePullPolicy:(v1.PullPolicy)Always  →  ImagePullPolicy:(v1.PullPolicy)IfNotPresent"#]],
    );
    assert_report_text(
        &report(&[("d.yaml", DEPLOYMENT)], Some("1.30"), true, Lang::Zh),
        Lang::Zh,
        expect![[r#"
            Deployment shop/nginx（清单）
              1.30         bf5d5cf98   nginx-bf5d5cf98
              1.30 中的哈希输入：3153 字节。不是零值或 nil 的字段：
                给定        metadata.labels[app]  app:nginx
                给定        spec.containers[0].name  Name:(string)nginx
                给定        spec.containers[0].image  Image:(string)nginx
                默认        spec.containers[0].terminationMessagePath  TerminationMessagePath:(string)/dev/termination-log
                默认        spec.containers[0].terminationMessagePolicy  TerminationMessagePolicy:(v1.TerminationMessagePolicy)File
                默认        spec.containers[0].imagePullPolicy  ImagePullPolicy:(v1.PullPolicy)Always
                默认        spec.restartPolicy  RestartPolicy:(v1.RestartPolicy)Always
                默认        spec.terminationGracePeriodSeconds  TerminationGracePeriodSeconds:(*int64)30
                默认        spec.dnsPolicy  DNSPolicy:(v1.DNSPolicy)ClusterFirst
                默认        spec.schedulerName  SchedulerName:(string)default-scheduler"#]],
    );

    let misspelt = DEPLOYMENT.replace("image: nginx", "imgae: nginx, ports: [{ containerPort: '80' }]");
    let actual = report(&[("d.yaml", &misspelt)], None, false, Lang::En);
    assert!(actual.has_errors());
    assert_report_text(
        &actual,
        Lang::En,
        expect![[r#"
            Deployment shop/nginx (manifest)
              spec.containers[0].ports[0].containerPort: expected a 32-bit integer, found a string. Use a number without quotes, such as 8080."#]],
    );
}

#[test]
fn input_without_templates_or_over_a_limit_is_rejected() {
    let read = |text: &str, limits| {
        let source = Source {
            name: "x",
            bytes: text.as_bytes(),
        };
        read_templates(&[source], limits).map(|templates| templates.len())
    };
    let error_message = |text: &str, limits| read(text, limits).unwrap_err().to_string();
    let limits = Limits::default();
    assert_eq!(read(DEPLOYMENT, limits).unwrap(), 1);
    assert!(error_message("kind: Service", limits).contains("no pod template"));
    assert_eq!(
        read(&DEPLOYMENT.replace("app: nginx", "app: 1234e567"), limits),
        Ok(1)
    );
    let with_numeric_label = DEPLOYMENT.replace("app: nginx", "app: .inf");
    let message = error_message(&with_numeric_label, limits);
    assert!(message.contains("app") && message.contains("quotes"), "{message}");
    let small_limits = limits.with(Limit::TemplateValues, 8);
    assert!(error_message(DEPLOYMENT, small_limits).contains("values per object"));
    assert!(
        error_message(
            &format!("{DEPLOYMENT}---{DEPLOYMENT}"),
            limits.with(Limit::Objects, 1)
        )
        .contains("objects")
    );
}
