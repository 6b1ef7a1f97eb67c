package io.helenus.tools.command.kubernetes;

import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;

/// One installation of the chart.
record HelmRelease(KubernetesApi api, String name) {
    /// The release's objects of one resource, by name. The pods of its jobs have other labels.
    List<Json.Members> list(String resource) throws IOException, InterruptedException {
        String selector = "app.kubernetes.io/name=helenus,app.kubernetes.io/instance=" + name;
        return api
                .send("GET", resource + "?labelSelector=" + selector, null)
                .objects("items")
                .stream()
                .sorted(Comparator.comparing(HelmRelease::nameOf))
                .toList();
    }

    List<Pod> pods() throws IOException, InterruptedException {
        return list("pods").stream().map(Pod::new).toList();
    }

    static String nameOf(Json.Members object) {
        return object.object("metadata").text("name");
    }
}
