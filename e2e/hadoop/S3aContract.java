import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.contract.AbstractContractContentSummaryTest;
import org.apache.hadoop.fs.contract.AbstractContractCreateTest;
import org.apache.hadoop.fs.contract.AbstractContractDeleteTest;
import org.apache.hadoop.fs.contract.AbstractContractEtagTest;
import org.apache.hadoop.fs.contract.AbstractContractGetFileStatusTest;
import org.apache.hadoop.fs.contract.AbstractContractMkdirTest;
import org.apache.hadoop.fs.contract.AbstractContractOpenTest;
import org.apache.hadoop.fs.contract.AbstractContractRenameTest;
import org.apache.hadoop.fs.contract.AbstractContractSeekTest;
import org.apache.hadoop.fs.contract.AbstractContractUnbufferTest;
import org.apache.hadoop.fs.contract.AbstractFSContract;
import org.apache.hadoop.io.NullWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.OutputCommitter;
import org.apache.hadoop.mapreduce.RecordWriter;
import org.apache.hadoop.mapreduce.TaskAttemptContext;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.TaskID;
import org.apache.hadoop.mapreduce.TaskType;
import org.apache.hadoop.mapreduce.lib.output.TextOutputFormat;
import org.apache.hadoop.mapreduce.task.JobContextImpl;
import org.apache.hadoop.mapreduce.task.TaskAttemptContextImpl;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/// Hadoop's own tests of what a file system has to do, through S3A with its default settings.
public final class S3aContract {
  private static final String ENDPOINT = System.getProperty("endpoint", "http://127.0.0.1:8080");
  private static final String USER = "test:tester";
  private static final String KEY = "testing";
  private static final String BUCKET = "hadoop-contract";

  /// What S3A says of itself, whatever server is behind it.
  private static final List<String> IS =
      List.of(
          "is-blobstore",
          "is-case-sensitive",
          "create-visibility-delayed",
          "create-file-under-file-allowed",
          "rename-creates-dest-dirs",
          "rename-remove-dest-if-empty-dir",
          "supports-getfilestatus",
          "supports-seek",
          "supports-strict-exceptions",
          "supports-unbuffer",
          "rejects-seek-past-eof");

  private S3aContract() {}

  static Configuration configured(Configuration configuration) {
    configuration.set("fs.s3a.endpoint", ENDPOINT);
    configuration.set("fs.s3a.endpoint.region", "us-east-1");
    configuration.set("fs.s3a.path.style.access", "true");
    configuration.set("fs.s3a.access.key", USER);
    configuration.set("fs.s3a.secret.key", KEY);
    IS.forEach(name -> configuration.setBoolean("fs.contract." + name, true));
    return configuration;
  }

  private static final class Contract extends AbstractFSContract {
    Contract(Configuration configuration) {
      super(configured(configuration));
    }

    @Override
    public FileSystem getTestFileSystem() throws IOException {
      return FileSystem.get(URI.create("s3a://" + BUCKET), getConf());
    }

    @Override
    public String getScheme() {
      return "s3a";
    }

    @Override
    public Path getTestPath() {
      return new Path("/contract");
    }
  }

  public static class Mkdir extends AbstractContractMkdirTest {
    @Override
    protected AbstractFSContract createContract(Configuration configuration) {
      return new Contract(configuration);
    }
  }

  /// S3A decides two cases for itself, see HADOOP-13823 and HDFS-12101: it refuses a directory that
  /// has files, and does not look whether a file stands above the new name.
  public static class Rename extends AbstractContractRenameTest {
    @Override
    protected AbstractFSContract createContract(Configuration configuration) {
      return new Contract(configuration);
    }

    @Override
    @Test
    public void testRenameDirIntoExistingDir() {
      Assumptions.abort("S3A refuses that");
    }

    @Override
    @Test
    public void testRenameFileUnderFileSubdir() {
      Assumptions.abort("S3A does that");
    }
  }

  public static class Delete extends AbstractContractDeleteTest {
    @Override
    protected AbstractFSContract createContract(Configuration configuration) {
      return new Contract(configuration);
    }
  }

  public static class Create extends AbstractContractCreateTest {
    @Override
    protected AbstractFSContract createContract(Configuration configuration) {
      return new Contract(configuration);
    }
  }

  public static class Open extends AbstractContractOpenTest {
    @Override
    protected AbstractFSContract createContract(Configuration configuration) {
      return new Contract(configuration);
    }

    @Override
    protected boolean areZeroByteFilesEncrypted() {
      return true; // S3A says so of every file
    }
  }

  public static class Seek extends AbstractContractSeekTest {
    @Override
    protected AbstractFSContract createContract(Configuration configuration) {
      return new Contract(configuration);
    }
  }

  public static class GetFileStatus extends AbstractContractGetFileStatusTest {
    @Override
    protected AbstractFSContract createContract(Configuration configuration) {
      return new Contract(configuration);
    }
  }

  public static class Etag extends AbstractContractEtagTest {
    @Override
    protected AbstractFSContract createContract(Configuration configuration) {
      return new Contract(configuration);
    }
  }

  public static class ContentSummary extends AbstractContractContentSummaryTest {
    @Override
    protected AbstractFSContract createContract(Configuration configuration) {
      return new Contract(configuration);
    }
  }

  public static class Unbuffer extends AbstractContractUnbufferTest {
    @Override
    protected AbstractFSContract createContract(Configuration configuration) {
      return new Contract(configuration);
    }
  }

  public static class Commit {
    /// Uploads of tasks become objects when the job is committed, and not before.
    @Test
    public void theMagicCommitterMakesTheOutputOfAJobVisible() throws Exception {
      Configuration configuration = configured(new Configuration());
      configuration.set("fs.s3a.committer.name", "magic");
      configuration.set(
          "mapreduce.outputcommitter.factory.scheme.s3a",
          "org.apache.hadoop.fs.s3a.commit.S3ACommitterFactory");
      Path output = new Path("s3a://" + BUCKET + "/job");
      configuration.set("mapreduce.output.fileoutputformat.outputdir", output.toString());
      TaskID task = new TaskID(new JobID("202612230000", 1), TaskType.REDUCE, 0);
      TaskAttemptContext context =
          new TaskAttemptContextImpl(configuration, new TaskAttemptID(task, 0));
      TextOutputFormat<Text, NullWritable> format = new TextOutputFormat<>();
      OutputCommitter committer = format.getOutputCommitter(context);
      JobContextImpl job = new JobContextImpl(configuration, task.getJobID());
      committer.setupJob(job);
      committer.setupTask(context);
      RecordWriter<Text, NullWritable> writer = format.getRecordWriter(context);
      writer.write(new Text("one line"), NullWritable.get());
      writer.close(context);
      FileSystem files = output.getFileSystem(configuration);
      Path part = new Path(output, "part-r-00000");
      Assertions.assertFalse(files.exists(part));
      committer.commitTask(context);
      Assertions.assertFalse(files.exists(part));
      committer.commitJob(job);
      try (var in = files.open(part)) {
        Assertions.assertEquals("one line\n", new String(in.readAllBytes(), StandardCharsets.UTF_8));
      }
      Assertions.assertTrue(files.delete(output, true));
    }
  }

  public static void main(String[] arguments) {
    System.setProperty("hadoop.tmp.dir", new File("target").getAbsolutePath());
    try (S3Client s3 =
        S3Client.builder()
            .endpointOverride(URI.create(ENDPOINT))
            .region(Region.US_EAST_1)
            .credentialsProvider(
                StaticCredentialsProvider.create(AwsBasicCredentials.create(USER, KEY)))
            .forcePathStyle(true)
            .build()) {
      s3.createBucket(request -> request.bucket(BUCKET));
    }
    Class<?>[] tests =
        Arrays.stream(S3aContract.class.getDeclaredClasses())
            .filter(type -> java.lang.reflect.Modifier.isPublic(type.getModifiers()))
            .toArray(Class<?>[]::new);
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(Arrays.stream(tests).map(DiscoverySelectors::selectClass).toList())
                .build(),
            listener);
    TestExecutionSummary result = listener.getSummary();
    result.printFailuresTo(new PrintWriter(System.out, true), 5);
    System.out.printf(
        "%d passed, %d failed, %d not for S3A%n",
        result.getTestsSucceededCount(),
        result.getTotalFailureCount(),
        result.getTestsAbortedCount() + result.getTestsSkippedCount());
    System.exit(result.getTotalFailureCount() == 0 && result.getTestsSucceededCount() > 0 ? 0 : 1);
  }
}
